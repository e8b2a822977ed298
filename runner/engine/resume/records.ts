import type { TaskStatus } from '../../events.js'
import type { Failure } from '../host/host.js'

/** What a task left behind on its host, besides what it changed there. */
export interface StepRecord {
  /** The fingerprint of the task: one that was edited since is another task. */
  readonly task: string
  readonly status: TaskStatus
  /** It failed, and a `rescue` took over. */
  readonly failed?: boolean | undefined
  /** Its failure ended the block for all hosts. */
  readonly endsBlock?: boolean | undefined
  readonly failure?: Failure | undefined
  /** Variables that it set, by name. */
  readonly vars?: Readonly<Record<string, unknown>> | undefined
  /** Names of variables that it set and whose values are not recorded: they are secret, or no plain data. */
  readonly hidden?: readonly string[] | undefined
  /** All handlers that were waiting after it, by their keys. */
  readonly notified?: readonly string[] | undefined
  /** It was this handler. */
  readonly handler?: string | undefined
}

/** A line of the record of a run, from which `--resume` continues it. */
export type ProgressLine =
  /** The task may change the host from now on. */
  | { readonly type: 'begun'; readonly host: string; readonly task: string }
  /** With `sameVars`, the step has the `vars` of the last line that has any: all hosts share the result of `run_once`. */
  | { readonly type: 'done'; readonly host: string; readonly step: StepRecord; readonly sameVars?: true }
  /** The host continues after its first `keep` tasks: those behind them are to be run again. */
  | { readonly type: 'back'; readonly host: string; readonly keep: number }

/** How far a run came on one host. */
export interface HostRecord {
  /** In the order in which they ran. */
  done: StepRecord[]
  /** Tasks that have changed the host or may have, and whose change nothing has followed up: by fingerprint. */
  readonly doubtful: Set<string>
  /** Handlers that were waiting when the tasks that called them were taken back. */
  readonly pending: Set<string>
}

export function emptyRecord(): HostRecord {
  return { done: [], doubtful: new Set(), pending: new Set() }
}

/** Where each host stands after these lines. */
export function readRecords(lines: readonly ProgressLine[]): Map<string, HostRecord> {
  const hosts = new Map<string, HostRecord>()
  let vars: StepRecord['vars']
  for (const line of lines) {
    const record = hosts.get(line.host) ?? emptyRecord()
    hosts.set(line.host, record)
    if (line.type === 'begun') record.doubtful.add(line.task)
    else if (line.type === 'back') takeBack(record, line.keep)
    else {
      vars = line.step.vars ?? vars
      record.done.push(line.sameVars ? { ...line.step, vars } : line.step)
      record.doubtful.delete(line.step.task)
      if (line.step.handler !== undefined) record.pending.delete(line.step.handler)
    }
  }
  return hosts
}

/** Forgets all but the first tasks. What they changed, and the handlers that they called, are not forgotten. */
export function takeBack(record: HostRecord, keep: number): void {
  const dropped = record.done.slice(keep)
  for (const handler of waiting(record.done)) record.pending.add(handler)
  for (const handler of waiting(record.done.slice(0, keep))) record.pending.delete(handler)
  record.done = record.done.slice(0, keep)
  for (const { task, status } of dropped) if (status === 'changed') record.doubtful.add(task)
}

/** The handlers that are still to run after these tasks. */
function waiting(done: readonly StepRecord[]): ReadonlySet<string> {
  const handlers = new Set<string>()
  for (const { handler, notified = [] } of done) {
    if (handler !== undefined) handlers.delete(handler)
    for (const key of notified) handlers.add(key)
  }
  return handlers
}
