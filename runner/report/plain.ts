import type { HostTaskResult, Reporter, RunEvent, TaskInfo } from '../events.js'
import { asWords, hostCount, hostList } from '../host-ranges.js'
import { createPaint, oneLine, sanitize, seconds, taskTitle } from './format.js'
import { closingLine, customLines, nextLine, recapLines, summaryLines } from './recap.js'
import { resultLines } from './results.js'

export interface PlainOptions {
  readonly colour: boolean
  /** 0 shows tasks that changed, failed or printed something. 1 shows all tasks and hosts. 2 adds results and live output. */
  readonly verbosity: number
  /** Whether tasks without changes are listed at any verbosity. */
  readonly listsUnchanged?: boolean
  readonly showsResults?: boolean | undefined
  write(text: string): void
}

/** Creates a line-by-line reporter, for pipes, CI and terminals without live output. */
export function createPlainReporter(options: PlainOptions): Reporter {
  const paint = createPaint(options.colour)
  const printLine = (text: string): void => options.write(`${text}\n`)
  const results = new Map<TaskInfo['id'], HostTaskResult[]>()
  let unchangedCount = 0

  const finish = (task: TaskInfo): void => {
    const all = results.get(task.id) ?? []
    results.delete(task.id)
    if (all.length === 0) return
    const lines = resultLines(all, { ...options, at: task.at, paint })
    if (lines.length === 0 && options.verbosity === 0 && !options.listsUnchanged) {
      unchangedCount++
      return
    }
    printLine(`  ${taskTitle(task)}  ${paint('gray', counts(all))}`)
    for (const line of lines) printLine(`    ${line}`)
  }

  /** Prints the number of unchanged tasks instead of listing them, since most tasks of a repeated run change nothing. */
  const printUnchangedCount = (): void => {
    if (unchangedCount > 0)
      printLine(
        paint('gray', `  ${unchangedCount} ${unchangedCount === 1 ? 'task' : 'tasks'} without changes`),
      )
    unchangedCount = 0
  }

  const handlers: { [T in RunEvent['type']]?: (event: Extract<RunEvent, { type: T }>) => void } = {
    run_started: (event) =>
      event.check &&
      printLine(paint('cyan', 'check mode: nothing is written, except by tasks with check_mode: false')),
    play_started: (event) =>
      printLine(`\n${paint('bold', `▶ ${sanitize(event.play)}`)}  ${hostCount(event.hosts)}`),
    batch_started: (event) =>
      printLine(`  batch ${event.index} of ${event.of}: ${hostList(event.hosts, asWords)}`),
    host_finished: ({ task, result }) => results.getOrInsert(task.id, []).push(result),
    task_finished: ({ task }) => finish(task),
    play_finished: printUnchangedCount,
    retrying: ({ host, left, message }) =>
      printLine(`    ${host}  retrying, ${left} left${message ? `: ${sanitize(message)}` : ''}`),
    waiting: ({ host, subject }) => printLine(`    ${host}  waiting for ${oneLine(subject)}`),
    host_output: (event) => {
      if (options.verbosity < 2) return
      for (const line of sanitize(event.text).trimEnd().split('\n')) printLine(`    ${event.host} | ${line}`)
    },
    message: (event) =>
      printLine(paint(event.level === 'error' ? 'red' : 'yellow', `${event.level}: ${sanitize(event.text)}`)),
    run_finished: (event) => {
      printUnchangedCount()
      printLine(`\n${paint('bold', 'RECAP')}`)
      for (const line of [...recapLines(event.stats, paint), ...customLines(event.custom)]) printLine(line)
      printLine(closingLine(event))
      for (const line of summaryLines(event.summaries, paint)) printLine(line)
      const next = nextLine(event)
      if (next !== undefined) printLine(`\n${next}`)
    },
  }
  return {
    handle(event) {
      const handle = handlers[event.type] as ((event: RunEvent) => void) | undefined
      handle?.(event)
    },
  }
}

function counts(results: readonly HostTaskResult[]): string {
  const groups = Map.groupBy(results, ({ status }) => status)
  const longest = Math.max(...results.map((result) => result.durationMs))
  const parts = [...groups].map(([status, group]) => `${status}=${group.length}`)
  return `${parts.join(' ')}${longest >= 1000 ? `  ${seconds(longest)}` : ''}`
}
