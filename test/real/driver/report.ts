import assert from 'node:assert/strict'
import type { RunEvent, ShownProblem, Summary } from '../../../runner/events.js'

/** The results of a run with `--output jsonl`. */
export interface Report {
  /** The changed tasks in their order, each as `HOST: TASK`. */
  readonly changes: readonly string[]
  readonly problems: readonly ShownProblem[]
  readonly warnings: readonly ShownProblem[]
  readonly summaries: readonly Summary[]
}

export function readReport(jsonl: string): Report {
  const events = jsonl
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line): RunEvent => JSON.parse(line))
  const hasEnded = events.some(({ type }) => type === 'run_finished')
  assert.ok(hasEnded, `the output has no finished run:\n${jsonl.slice(-3000)}`)
  return reportOf(events)
}

export function reportOf(events: readonly RunEvent[]): Report {
  const ends = events.filter((event) => event.type === 'run_finished')
  const tasks = events.filter((event) => event.type === 'host_finished')
  const items = tasks.flatMap(({ result }) => (result.ignored ? [] : result.items))
  return {
    changes: tasks
      .filter(({ result }) => result.status === 'changed')
      .map(({ task, result }) => `${result.host}: ${task.name}`),
    problems: items.flatMap((item) => item.problems ?? []),
    warnings: items.flatMap((item) => item.warnings ?? []),
    summaries: ends.flatMap((end) => end.summaries ?? []),
  }
}

/** The code of a problem, with the names that the problem must mention. */
export type Refusal = string | readonly [code: string, ...names: string[]]

export function expectProblem(problems: readonly ShownProblem[], refusal: Refusal): void {
  const [code, ...names] = [refusal].flat()
  const text = JSON.stringify(problems.filter((problem) => problem.code === code))
  assert.ok(
    text !== '[]' && names.every((name) => text.includes(name)),
    `expected the problem ${[code, ...names].join(', ')}, but found ${JSON.stringify(problems)}`,
  )
}
