import type { DiagnosticCode } from './diagnostic-codes.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { codeFrame, formatPosition, type Span, withoutValue } from './source.js'

/** An error or warning, with its location and a hint for fixing it. */
export interface Diagnostic {
  readonly code: DiagnosticCode
  readonly message: string
  readonly span?: Span | undefined
  readonly hint?: string | undefined
  /** A warning is shown and does not stop the run. */
  readonly severity?: 'error' | 'warning'
  /** Marks an error that was downgraded to a warning because its task may never run. */
  readonly failsTask?: true
}

/** Wraps `report` to downgrade errors to warnings, for a task that fails only if a host reaches it. */
export const downgradeToWarnings =
  (report: Report): Report =>
  (problem) =>
    report(problem.severity === 'warning' ? problem : { ...problem, severity: 'warning', failsTask: true })

/** Collects diagnostics, so that all of them can be shown at once. */
export type Report = (diagnostic: Diagnostic) => void

/** A diagnostic prepared for display. */
export interface ShownDiagnostic {
  readonly code: DiagnosticCode
  readonly severity: 'error' | 'warning'
  readonly message: string
  /** The position, as `file:line:col`. */
  readonly at?: string | undefined
  readonly hint?: string | undefined
}

export function shownParts({ code, span, severity = 'error', ...texts }: Diagnostic): ShownDiagnostic {
  // Only YAML diagnostics quote values from the file unprompted, so only they need redacting.
  const shown = (text: string) => (code.startsWith('yaml') ? withoutValue(text, span) : text)
  return {
    code,
    severity,
    message: shown(texts.message),
    at: span && formatPosition(span),
    hint: texts.hint && shown(texts.hint),
  }
}

/**
 * Formats a diagnostic like a compiler: `file:line:col: error: message [code]`, then a code frame and the hint.
 * Command-line errors omit the code, because their message names the option.
 */
export const formatDiagnostic = (diagnostic: Diagnostic): string =>
  layOutDiagnostic(diagnostic, (text, indent) => ' '.repeat(indent) + text)

export function layOutDiagnostic(
  diagnostic: Diagnostic,
  layOut: (text: string, indent: number) => string,
): string {
  const { code, severity, message, at, hint } = shownParts(diagnostic)
  const head = `${at ? `${at}: ` : ''}${severity}: ${message}${at || code !== 'option' ? ` [${code}]` : ''}`
  return [layOut(head, 0), diagnostic.span && codeFrame(diagnostic.span), hint && layOut(`hint: ${hint}`, 2)]
    .filter(Boolean)
    .join('\n')
}

/** Invalid input, detected before any host was changed. The exit code is 1, or 6 if no host matched. */
export class InputError extends Error {
  constructor(
    readonly diagnostics: readonly Diagnostic[],
    readonly exitCode: ExitCode = exitCodes.badInput,
  ) {
    super(diagnostics.map(formatDiagnostic).join('\n\n'))
    this.name = 'InputError'
  }
}

/** A playbook has a question, but nobody can answer it. */
export class Unanswered extends InputError {}

/** The user pressed Ctrl-C at a prompt. */
export class Interrupted extends InputError {
  constructor() {
    super([{ code: 'option', message: 'interrupted' }], exitCodes.interrupted)
    this.name = 'Interrupted'
    this.message = 'interrupted'
  }
}

/** Returns the closest name in `known`, if its edit distance is at most a third of the length of `wanted`. */
export function didYouMean(wanted: string, known: Iterable<string>): string | undefined {
  let best: string | undefined
  let bestDistance = Math.max(1, Math.floor(wanted.length / 3)) + 1
  for (const candidate of known) {
    if (Math.abs(candidate.length - wanted.length) > bestDistance) continue
    const distance = editDistance(wanted.toLowerCase(), candidate.toLowerCase())
    const tied = distance === bestDistance && best !== undefined
    if (
      distance < bestDistance ||
      (tied && commonAffixLength(wanted, candidate) > commonAffixLength(wanted, best!))
    )
      [best, bestDistance] = [candidate, distance]
  }
  return best
}

/** Returns the combined length of the common prefix and suffix of two names. */
function commonAffixLength(a: string, b: string): number {
  const maxOverlap = Math.min(a.length, b.length)
  let head = 0
  while (head < maxOverlap && a[head] === b[head]) head++
  let tail = 0
  while (tail < maxOverlap - head && a.at(-1 - tail) === b.at(-1 - tail)) tail++
  return head + tail
}

/** Returns the Damerau–Levenshtein distance. A swap of adjacent letters, a common typo, counts as one edit. */
export function editDistance(a: string, b: string): number {
  let previous: number[] = []
  let current = Array.from({ length: b.length + 1 }, (_, j) => j)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const substitution = current[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)
      let cost = Math.min(current[j]! + 1, next[j - 1]! + 1, substitution)
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        cost = Math.min(cost, previous[j - 2]! + 1)
      next.push(cost)
    }
    previous = current
    current = next
  }
  return current[b.length]!
}

/** Creates the error for an invalid command line. */
export function usage(message: string, hint?: string): InputError {
  return new InputError([{ code: 'option', message, hint }])
}

/** Whether the controller's operating system has refused a call, for example on a full disk. That is no bug. */
export const isSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && 'syscall' in error && 'errno' in error

/** Returns the cause in the message of a system error, such as `no space left on device`. */
export const systemReason = ({ message }: Error): string => /^E[A-Z]+: ([^,]+)/.exec(message)?.[1] ?? message

/** Describes a system error in one line, with its file if it has one. */
export const systemErrorText = (error: NodeJS.ErrnoException): string =>
  `${error.syscall} ${error.path === undefined ? '' : `${error.path} `}failed on the controller: ${systemReason(error)}`
