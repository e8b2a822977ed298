import { emptyRecord, type HostRecord, type ProgressLine, type StepRecord, takeBack } from './records.js'

/** How far a run is on each host: what an earlier run did there, and what this one adds to the record. */
export interface Progress {
  /** The earlier run did more on this host than this one has come to. */
  isBehind(host: string): boolean
  /** What the earlier run did of this task, whose turn it is. If it did another one, the host continues here by itself. */
  next(host: string, task: string): StepRecord | undefined
  /** The host is past that task: what it left is there again. */
  pass(host: string, path: readonly number[]): void
  /** The task may change the host from now on. */
  begin(host: string, task: string): void
  done(host: string, path: readonly number[], step: StepRecord): void
  /** The host begins at this place when the run is resumed: what it did from there on does not count. */
  returnTo(host: string, path: readonly number[]): void
  /** An earlier run may have made the change of this task, and ended before anything followed it up. */
  isDoubtful(host: string, task: string): boolean
  /** Handlers that the earlier run left waiting; told once. */
  takePending(host: string, isKnown: (handler: string) => boolean): readonly string[]
}

/** @param write adds a line to the record of this run, which begins with all lines of the earlier one */
export function createProgress(
  past: ReadonlyMap<string, HostRecord>,
  comparePaths: (a: readonly number[], b: readonly number[]) => number,
  write: (line: ProgressLine) => void,
): Progress {
  /** Where the tasks of each host stood, which the record holds. */
  const paths = new Map<string, (readonly number[])[]>()
  const pathsOf = (host: string): (readonly number[])[] => {
    const found = paths.get(host) ?? []
    paths.set(host, found)
    return found
  }
  const recordOf = (host: string): HostRecord => past.get(host) ?? emptyRecord()
  const isBehind = (host: string): boolean => pathsOf(host).length < recordOf(host).done.length
  let lastVars: StepRecord['vars']
  return {
    isBehind,
    next(host, task) {
      if (!isBehind(host)) return undefined
      const keep = pathsOf(host).length
      const step = recordOf(host).done[keep]!
      if (step.task === task) return step
      takeBack(recordOf(host), keep)
      write({ type: 'back', host, keep })
      return undefined
    },
    pass: (host, path) => pathsOf(host).push(path),
    begin: (host, task) => write({ type: 'begun', host, task }),
    done(host, path, step) {
      pathsOf(host).push(path)
      past.get(host)?.doubtful.delete(step.task)
      const { vars, ...rest } = step
      write(
        vars && vars === lastVars
          ? { type: 'done', host, step: rest, sameVars: true }
          : { type: 'done', host, step },
      )
      lastVars = vars ?? lastVars
    },
    returnTo(host, path) {
      const keep = pathsOf(host).findIndex((each) => comparePaths(each, path) >= 0)
      if (keep < 0) return
      pathsOf(host).length = keep
      const record = past.get(host)
      if (record) record.done = record.done.slice(0, keep)
      write({ type: 'back', host, keep })
    },
    isDoubtful: (host, task) => past.get(host)?.doubtful.has(task) ?? false,
    takePending(host, isKnown) {
      const { pending } = recordOf(host)
      if (pending.size === 0) return []
      const found = [...pending].filter(isKnown)
      for (const handler of found) pending.delete(handler)
      return found
    },
  }
}
