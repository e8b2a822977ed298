import { createHash } from 'node:crypto'
import type { ProgressLine } from './records.js'

/** What a run was asked for: the first line of its record. */
export interface StartLine {
  readonly type: 'start'
  readonly v: number
  readonly playbooks: readonly string[]
  /** Absolute paths, or lists of hosts. */
  readonly inventories: readonly string[]
  /** All hosts, groups and variables, in a few characters. */
  readonly inventory: string
  readonly limit?: string | undefined
  /** `I/N` */
  readonly shard?: string | undefined
  readonly tags: readonly string[]
  readonly skipTags: readonly string[]
  readonly startAtTask?: string | undefined
  /** Of the variables of `-e`: a check of each value, too short to tell it. */
  readonly extraVars: Readonly<Record<string, string>>
}

/** A file that tasks read, as it was then. */
export interface FileLine {
  readonly type: 'file'
  readonly path: string
  readonly stamp: string
}

export interface EndLine {
  readonly type: 'end'
  readonly exitCode: number
  /** Whether a host was changed. */
  readonly changed: boolean
}

export type ResumeLine = StartLine | FileLine | ProgressLine | EndLine

export const resumeVersion = 2

export function checksOf(extraVars: ReadonlyMap<string, unknown>): Record<string, string> {
  return Object.fromEntries([...extraVars].map(([name, value]) => [name, checkOf(value)]))
}

/** One byte of a digest: it detects nearly every change, but does not reveal the value. */
function checkOf(value: unknown): string {
  return createHash('sha256')
    .update(JSON.stringify(value) ?? '')
    .digest('hex')
    .slice(0, 2)
}

/**
 * Options that chose hosts and tasks, or set variables, and are others now: what to give so that the run can be continued.
 * @param hidden variables that the record does not have: `-e` may give them
 */
export function differentOptions(run: StartLine, now: StartLine, hidden: ReadonlySet<string>): string[] {
  const choices = [
    ['--shard', run.shard ?? '', now.shard ?? ''],
    ['--tags', run.tags.join(), now.tags.join()],
    ['--skip-tags', run.skipTags.join(), now.skipTags.join()],
    ['--start-at-task', run.startAtTask ?? '', now.startAtTask ?? ''],
  ] as const
  const options = choices.flatMap(([name, was, is]) =>
    was === is ? [] : [was === '' ? `no ${name}` : `${name} ${JSON.stringify(was)}`],
  )
  const names = new Set([...Object.keys(run.extraVars), ...Object.keys(now.extraVars)])
  const variables = [...names].flatMap((name) => {
    const [was, is] = [run.extraVars[name], now.extraVars[name]]
    if (was === is || (was === undefined && hidden.has(name))) return []
    return [was === undefined ? `no -e ${name}` : `-e ${name}=… with its value of then`]
  })
  return [...options, ...variables]
}
