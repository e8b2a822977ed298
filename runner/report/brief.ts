import type { HostTaskResult, Reporter, RunEvent, TaskInfo } from '../events.js'
import { createPaint, debugLines, isFailure, marks, sanitize, seconds, taskTitle } from './format.js'
import { createProgress } from './progress.js'
import { closingLine, customLines, nextLine, summaryLines } from './recap.js'
import { resultLines } from './results.js'
import type { Screen } from './screen.js'

export interface BriefOptions {
  readonly colour: boolean
  /** `plan`: the summary has the messages of the tasks. `apply`: the plan has shown the differences. */
  readonly stage: 'plan' | 'apply' | undefined
  /** Undefined outside a terminal. */
  readonly screen?: Screen | undefined
  /** An interrupt leaves the current step unfinished. */
  readonly stop?: AbortSignal
  write(text: string): void
}

/** Outside a terminal, a task is named once it has run for this long. */
const slowTaskMs = 10_000

const markStyles = { '+': 'green', '~': 'yellow', '-': 'red', '?': 'magenta', '!': 'red' } as const

/** Creates the reporter of commands. It shows steps, messages, failures and summaries, but no list of tasks and no recap. */
export function createBriefReporter({ colour, stage, screen, stop, write }: BriefOptions): Reporter {
  const paint = createPaint(colour)
  const results = new Map<TaskInfo['id'], { task: TaskInfo; all: HostTaskResult[] }>()
  let hasPrinted = false
  let isCheck = false
  let isRolling = false
  let failureTimer: NodeJS.Timeout | undefined
  let slowTimer: NodeJS.Timeout | undefined

  const print = (lines: readonly string[]): void => {
    const shown = hasPrinted || lines[0] !== '' ? lines : lines.slice(1)
    if (shown.length === 0) return
    hasPrinted = true
    if (screen) screen.print(shown)
    else write(`${shown.join('\n')}\n`)
  }

  const progress = createProgress(({ name, hasFailed, duration }) => {
    const mark = hasFailed || stop?.aborted ? paint('red', marks.failed) : paint('green', marks.ok)
    if (!isCheck) print([`${mark} ${name}  ${paint('gray', duration)}`])
  })
  const status = (): string => `${stage === 'plan' ? 'Planning' : progress.step()}: ${progress.task()}`

  const stops = (result: HostTaskResult): boolean => isFailure(result) && !result.ignored

  const printTask = (task: TaskInfo, shown: readonly HostTaskResult[]): void => {
    const lines = resultLines(shown, { verbosity: 0, at: task.at, paint })
    if (lines.length > 0) print([taskTitle(task), ...lines.map((line) => `  ${line}`)])
  }

  /** Hosts often fail together, and one may hold up the end of the task. */
  const printFailures = (): void => {
    failureTimer = undefined
    for (const entry of results.values()) {
      printTask(entry.task, entry.all.filter(stops))
      entry.all = entry.all.filter((result) => !stops(result))
    }
  }

  const isDetailed = (result: HostTaskResult): boolean =>
    stops(result) ||
    (isCheck && stage === undefined && ['changed', 'unknown'].includes(result.status)) ||
    (stage !== 'apply' && result.items.some(({ differences }) => differences.length > 0))

  const finishTask = (task: TaskInfo): void => {
    const all = results.get(task.id)?.all ?? []
    results.delete(task.id)
    const speaks = ({ items }: HostTaskResult): boolean =>
      stage !== 'plan' && items.some(({ says }) => says !== undefined)
    // The message of a task that runs once concerns no single host.
    if (all.length === 1 && !isRolling && speaks(all[0]!) && !isDetailed(all[0]!))
      print(all[0]!.items.flatMap(debugLines).filter((line, at) => at > 0 || line !== ''))
    else
      printTask(
        task,
        all.filter((result) => isDetailed(result) || speaks(result)),
      )
  }

  const finishRun = (event: Extract<RunEvent, { type: 'run_finished' }>): void => {
    const painted = (line: string): string =>
      line.replace(/(?<=^ {2})[-+~?!](?= )/, (mark) =>
        paint(markStyles[mark as keyof typeof markStyles], mark),
      )
    const summaries = [...customLines(event.custom), ...summaryLines(event.summaries, paint).map(painted)]
    const hasResult = stage === 'apply' || Object.values(event.stats).some(({ changed }) => changed > 0)
    // The plan counts in another way.
    if (stage === 'apply' && event.exitCode === 0) print([`Done in ${seconds(event.durationMs)}.`])
    else if (stage !== 'plan' && (hasResult || (!hasPrinted && summaries.length === 0)))
      print([closingLine(event)])
    print(summaries)
    const next = nextLine(event)
    if (next !== undefined) print(['', next])
  }

  const collect = (task: TaskInfo, result: HostTaskResult): void => {
    if (!results.has(task.id)) results.set(task.id, { task, all: [] })
    results.get(task.id)!.all.push(result)
    if (stops(result)) failureTimer ??= setTimeout(printFailures, 1000)
  }

  const start = (check: boolean): void => {
    isCheck = check
    if (screen) screen.showStatus(status)
    else slowTimer = setTimeout(() => print([`  ${status()}`]), slowTaskMs)
  }

  return {
    handle(event) {
      progress.handle(event)
      if (event.type === 'run_started') start(event.check)
      else if (event.type === 'play_started' || event.type === 'batch_started')
        isRolling = event.type === 'batch_started'
      else if (event.type === 'task_started') slowTimer?.refresh()
      else if (event.type === 'host_finished') collect(event.task, event.result)
      else if (event.type === 'task_finished') finishTask(event.task)
      else if (event.type === 'message')
        print([paint(event.level === 'error' ? 'red' : 'yellow', `${event.level}: ${sanitize(event.text)}`)])
      else if (event.type === 'run_finished') finishRun(event)
    },
    ...(screen && { suspend: screen.suspend }),
    close() {
      clearTimeout(slowTimer)
      clearTimeout(failureTimer)
      return screen?.flush()
    },
  }
}
