import type { TaskStatus } from '../../events.js'
import type { Failure } from '../host/host.js'

/** The controller-side results of a task on one host, as needed to resume after it. */
export interface StepRecord {
  /** The task's fingerprint. An edited task has a different one and so runs again. */
  readonly task: string
  readonly status: TaskStatus
  /** True if the task failed and a `rescue` took over. */
  readonly failed?: boolean | undefined
  /** True if the failure ended the block for all hosts. */
  readonly endsBlock?: boolean | undefined
  readonly failure?: Failure | undefined
  /** The variables that the task set. */
  readonly vars?: Readonly<Record<string, unknown>> | undefined
  /** The names of variables that the task set but whose values are not recorded, because they are secret or not plain data. */
  readonly hidden?: readonly string[] | undefined
  /** The keys of all handlers that were pending after the task. */
  readonly notified?: readonly string[] | undefined
  /** The handler's key, if the task is a handler. */
  readonly handler?: string | undefined
}

/** A line in the record of a run. `--resume` continues the run from these lines. */
export type ProgressLine =
  /** The task has started and may change the host. */
  | { readonly type: 'begun'; readonly host: string; readonly task: string }
  /** The task has finished. `sameVars` reuses the most recent `vars`, which stores a `run_once` result only once. */
  | { readonly type: 'done'; readonly host: string; readonly step: StepRecord; readonly sameVars?: true }
  /** Only the host's first `keep` tasks count as done. The later ones must run again. */
  | { readonly type: 'back'; readonly host: string; readonly keep: number }

/** The progress of a run on one host. */
export interface HostRecord {
  /** The completed tasks, in execution order. */
  done: StepRecord[]
  /** Fingerprints of the tasks that may have changed the host without the run acting on that change. */
  readonly doubtful: Set<string>
  /** Handlers that were still pending when the records of their notifying tasks were discarded. */
  readonly pending: Set<string>
}

export function emptyRecord(): HostRecord {
  return { done: [], doubtful: new Set(), pending: new Set() }
}

/** Replays the lines and returns the progress of each host. */
export function readRecords(lines: readonly ProgressLine[]): Map<string, HostRecord> {
  const hosts = new Map<string, HostRecord>()
  let vars: StepRecord['vars']
  for (const line of lines) {
    const record = hosts.getOrInsertComputed(line.host, emptyRecord)
    if (line.type === 'begun') record.doubtful.add(line.task)
    else if (line.type === 'back') truncateRecord(record, line.keep)
    else {
      vars = line.step.vars ?? vars
      record.done.push(line.sameVars ? { ...line.step, vars } : line.step)
      record.doubtful.delete(line.step.task)
      if (line.step.handler !== undefined) record.pending.delete(line.step.handler)
    }
  }
  return hosts
}

/** Discards all but the first `keep` tasks, but remembers which ones changed the host and which handlers they notified. */
export function truncateRecord(record: HostRecord, keep: number): void {
  const dropped = record.done.slice(keep)
  for (const handler of pendingHandlers(record.done)) record.pending.add(handler)
  for (const handler of pendingHandlers(record.done.slice(0, keep))) record.pending.delete(handler)
  record.done = record.done.slice(0, keep)
  for (const { task, status } of dropped) if (status === 'changed') record.doubtful.add(task)
}

/** Returns the handlers that are still pending after these tasks. */
function pendingHandlers(done: readonly StepRecord[]): ReadonlySet<string> {
  const handlers = new Set<string>()
  for (const { handler, notified = [] } of done) {
    if (handler !== undefined) handlers.delete(handler)
    for (const key of notified) handlers.add(key)
  }
  return handlers
}
