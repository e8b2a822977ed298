/** The exit codes of `tsplay`. docs/errors.md and the end of `tsplay help options` are generated from them. */
export const exitCodes = {
  ok: 0,
  badInput: 1,
  failed: 2,
  wouldChange: 3,
  unreachable: 4,
  locked: 5,
  noHosts: 6,
  bug: 70,
  interrupted: 130,
} as const

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]

export const exitMeanings: Readonly<Record<ExitCode, string>> = {
  0: 'success',
  1: 'an error in files or options; no host was changed',
  2: 'a task failed on a host, or an output cannot be written',
  3: 'something would change (--check --fail-on-change; apply without a yes)',
  4: 'a host was unreachable',
  5: 'another run has locked a host',
  6: 'no host matched',
  70: 'a bug in tsplay',
  130: 'interrupted',
}

/** If several exit codes apply, the earliest in this list is used. */
export const exitPrecedence: readonly ExitCode[] = [130, 70, 2, 5, 4, 3]

/** Returns the exit code of a command whose output or report is lost. Hosts may have changed, so it cannot be 1. */
export const withLostOutput = <Code extends number>(code: Code): Code | ExitCode =>
  code === exitCodes.ok || code === exitCodes.wouldChange ? exitCodes.failed : code

type Counters = Readonly<Record<'failed' | 'locked' | 'unreachable' | 'changed' | 'unknown', number>>

/** Whether a host failed, was unreachable or was locked. `--limit @failed` selects these hosts. */
export const hasFailed = (host: Pick<Counters, 'failed' | 'locked' | 'unreachable'>): boolean =>
  host.failed > 0 || host.unreachable > 0 || host.locked > 0

/** Computes the exit code of a finished run from its hosts' counters. A skipped host may need changes. */
export function exitCodeOf(
  hosts: Iterable<Counters>,
  options: { readonly failOnChange: boolean },
  hasSkipped = false,
): ExitCode {
  const all = [...hosts]
  const any = (counter: keyof Counters): boolean => all.some((host) => host[counter] > 0)
  const applies: Partial<Record<ExitCode, boolean>> = {
    [exitCodes.failed]: any('failed'),
    [exitCodes.locked]: any('locked'),
    [exitCodes.unreachable]: any('unreachable'),
    [exitCodes.wouldChange]: options.failOnChange && (any('changed') || any('unknown') || hasSkipped),
  }
  return exitPrecedence.find((code) => applies[code]) ?? exitCodes.ok
}
