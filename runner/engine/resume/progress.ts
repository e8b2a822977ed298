import {
  emptyRecord,
  type HostRecord,
  type ProgressLine,
  type StepRecord,
  truncateRecord,
} from './records.js'

/** Tracks the progress of each host: replays the record of the earlier run, and appends the progress of this run. */
export interface Progress {
  /** Whether the earlier run completed more tasks on this host than this run has reached. */
  isBehind(host: string): boolean
  /** Returns the earlier run's next record if it matches this task. Otherwise, discards the host's remaining records. */
  next(host: string, task: string): StepRecord | undefined
  /** Advances the host past a recorded task whose results were restored. */
  pass(host: string, path: readonly number[]): void
  /** Records that the task has started and may change the host. */
  begin(host: string, task: string): void
  done(host: string, path: readonly number[], step: StepRecord): void
  /** Discards the host's progress from `path` on, so that a resumed run restarts there. */
  rewindTo(host: string, path: readonly number[]): void
  /** Whether an earlier run may have applied this task's change and ended before acting on it. */
  mayHaveChanged(host: string, task: string): boolean
  /** Removes and returns the known handlers that the earlier run left pending. */
  takePending(host: string, isKnown: (handler: string) => boolean): readonly string[]
}

/** @param write appends a line to this run's record, which starts with all lines of the earlier run */
export function createProgress(
  previousRecords: ReadonlyMap<string, HostRecord>,
  comparePaths: (a: readonly number[], b: readonly number[]) => number,
  write: (line: ProgressLine) => void,
): Progress {
  /** The step paths of each host's recorded tasks. */
  const paths = new Map<string, (readonly number[])[]>()
  const pathsOf = (host: string): (readonly number[])[] => paths.getOrInsert(host, [])
  const recordOf = (host: string): HostRecord => previousRecords.get(host) ?? emptyRecord()
  const isBehind = (host: string): boolean => pathsOf(host).length < recordOf(host).done.length
  let lastVars: StepRecord['vars']
  return {
    isBehind,
    next(host, task) {
      if (!isBehind(host)) return undefined
      const keep = pathsOf(host).length
      const step = recordOf(host).done[keep]!
      if (step.task === task) return step
      truncateRecord(recordOf(host), keep)
      write({ type: 'back', host, keep })
      return undefined
    },
    pass: (host, path) => pathsOf(host).push(path),
    begin: (host, task) => write({ type: 'begun', host, task }),
    done(host, path, step) {
      pathsOf(host).push(path)
      previousRecords.get(host)?.doubtful.delete(step.task)
      const { vars, ...rest } = step
      write(
        vars && vars === lastVars
          ? { type: 'done', host, step: rest, sameVars: true }
          : { type: 'done', host, step },
      )
      lastVars = vars ?? lastVars
    },
    rewindTo(host, path) {
      const keep = pathsOf(host).findIndex((each) => comparePaths(each, path) >= 0)
      if (keep < 0) return
      pathsOf(host).length = keep
      const record = previousRecords.get(host)
      if (record) record.done = record.done.slice(0, keep)
      write({ type: 'back', host, keep })
    },
    mayHaveChanged: (host, task) => previousRecords.get(host)?.doubtful.has(task) ?? false,
    takePending(host, isKnown) {
      const { pending } = recordOf(host)
      if (pending.size === 0) return []
      const found = [...pending].filter(isKnown)
      for (const handler of found) pending.delete(handler)
      return found
    },
  }
}
