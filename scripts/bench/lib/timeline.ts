import type { HostTaskResult, RunEvent, TaskInfo } from '../../../runner/events.js'

/** One execution of a task, across all hosts of a batch. */
export interface TaskRun {
  readonly task: TaskInfo
  /** The results of the hosts that did not skip the task. */
  readonly results: readonly HostTaskResult[]
  /** The duration on the slowest host. */
  readonly seconds: number
}

/** Parses the output of `--output jsonl` into the task executions of the run, in order. */
export function timeline(jsonl: string): TaskRun[] {
  const events = jsonl
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line) as RunEvent)
  const starts = events.flatMap((event, at) =>
    event.type === 'task_started' ? [{ at, task: event.task }] : [],
  )
  return starts.flatMap(({ at, task }, nth) => {
    const until = starts.findIndex((later, i) => i > nth && later.task.id === task.id)
    const taskEvents = events.slice(at, until < 0 ? undefined : starts[until]!.at)
    const results = taskEvents.flatMap((event) =>
      event.type === 'host_finished' && event.task.id === task.id && event.result.status !== 'skipped'
        ? [event.result]
        : [],
    )
    const seconds = Math.max(0, ...results.map((result) => result.durationMs)) / 1000
    return results.length === 0 ? [] : [{ task, results, seconds }]
  })
}
