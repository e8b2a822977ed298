import { createHash } from 'node:crypto'
import type { ProgressLine } from './records.js'

/** The first line in the record of a run: the options that the run was started with. */
export interface StartLine {
  readonly type: 'start'
  readonly v: number
  readonly playbooks: readonly string[]
  /** Absolute paths or inline host lists. */
  readonly inventories: readonly string[]
  /** A short hash of all hosts, groups and variables. */
  readonly inventory: string
  readonly limit?: string | undefined
  /** The shard, as `INDEX/COUNT`. */
  readonly shard?: string | undefined
  readonly tags: readonly string[]
  readonly skipTags: readonly string[]
  readonly startAtTask?: string | undefined
  /** A checksum of each `-e` value, too short to reveal the value. */
  readonly extraVars: Readonly<Record<string, string>>
}

/** A file that tasks read, with its stamp at the time of reading. */
export interface FileLine {
  readonly type: 'file'
  readonly path: string
  readonly stamp: string
}

export interface EndLine {
  readonly type: 'end'
  readonly exitCode: number
  /** Whether any host was changed. */
  readonly changed: boolean
}

export type ResumeLine = StartLine | FileLine | ProgressLine | EndLine

export const resumeVersion = 2

export function checksumsOf(extraVars: ReadonlyMap<string, unknown>): Record<string, string> {
  return Object.fromEntries([...extraVars].map(([name, value]) => [name, checksumOf(value)]))
}

/** Returns one byte of a digest, which detects nearly every change without revealing the value. */
function checksumOf(value: unknown): string {
  return createHash('sha256')
    .update(JSON.stringify(value) ?? '')
    .digest('hex')
    .slice(0, 2)
}

/**
 * Compares the host selection, task selection and extra variables of two runs. Returns the options needed to resume `run`.
 * @param hidden variables that are missing from the record, which the user may supply with `-e`
 */
export function differentOptions(run: StartLine, current: StartLine, hidden: ReadonlySet<string>): string[] {
  const choices = [
    ['--shard', run.shard ?? '', current.shard ?? ''],
    ['--tags', run.tags.join(), current.tags.join()],
    ['--skip-tags', run.skipTags.join(), current.skipTags.join()],
    ['--start-at-task', run.startAtTask ?? '', current.startAtTask ?? ''],
  ] as const
  const options = choices.flatMap(([name, previous, now]) =>
    previous === now ? [] : [previous === '' ? `no ${name}` : `${name} ${JSON.stringify(previous)}`],
  )
  const names = new Set([...Object.keys(run.extraVars), ...Object.keys(current.extraVars)])
  const variables = [...names].flatMap((name) => {
    const [previous, now] = [run.extraVars[name], current.extraVars[name]]
    if (previous === now || (previous === undefined && hidden.has(name))) return []
    return [previous === undefined ? `no -e ${name}` : `-e ${name}=… with its value of then`]
  })
  return [...options, ...variables]
}
