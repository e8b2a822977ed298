import type { HostTaskResult, Reporter, Row, RunEvent, TaskInfo } from '../events.js'
import { createPaint, isFailure, sanitize, seconds, taskTitle, warningTexts } from './format.js'
import { errorRows, isForeseen, messageRows } from './operator.js'
import { createProgress } from './progress.js'
import { closingLine, customLines, nextLine, summaryLines } from './recap.js'
import { resultLines } from './results.js'
import { rowLines, wrappedLine } from './rows.js'
import type { Screen } from './screen.js'
import type { PlannedStep } from './steps.js'

/** What the user has read in the plan of this run. */
export interface Reviewed {
  readonly steps: readonly PlannedStep[]
  /** The messages and warnings of shipped tasks. */
  readonly messages: ReadonlySet<string>
}

/** A plan that a real run has made. */
export interface Announcement {
  readonly title: string
  readonly rows: readonly Row[]
  readonly steps: readonly PlannedStep[]
}

export interface BriefOptions {
  readonly colour: boolean
  /** `plan`: the summary has the messages of the tasks. `apply`: the plan has shown the differences. */
  readonly stage: 'plan' | 'apply' | undefined
  /** Leaves out the ticks and the closing line, because a result follows. */
  readonly isQuiet?: boolean
  readonly reviewed?: Reviewed | undefined
  /** Set if the run shows its own plan. It is called after each task. */
  readonly takeAnnouncement?: (() => Announcement | undefined) | undefined
  /** Both are undefined outside a terminal. */
  readonly width?: number | undefined
  readonly screen?: Screen | undefined
  /** An interrupt leaves the current step unfinished. */
  readonly stop?: AbortSignal
  write(text: string): void
}

/** Outside a terminal, a task is named once it has run for this long. An announced plan already takes most of a screen. */
const slowTaskMs = { usual: 10_000, announced: 60_000 }

/** Creates the reporter of commands. It shows steps, messages, failures and summaries, but no list of tasks and no recap. */
export function createBriefReporter({
  colour,
  stage,
  isQuiet,
  reviewed,
  takeAnnouncement,
  width,
  screen,
  stop,
  write,
}: BriefOptions): Reporter {
  const paint = createPaint(colour)
  const results = new Map<TaskInfo['id'], { task: TaskInfo; all: HostTaskResult[] }>()
  let hasPrinted = false
  let isCheck = false
  let isRefused = false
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

  const printRows = (rows: readonly Row[]): void => print(rowLines(rows, paint, width))
  const known = new Set(reviewed?.messages)
  const isKnown = (text: string): boolean => known.has(text)

  const progress = createProgress(reviewed?.steps ?? [], ({ name, hasFailed, duration }) => {
    if (!isCheck && !isQuiet)
      printRows([{ mark: hasFailed || stop?.aborted ? '✖' : '✔', text: `${name}  ${duration}` }])
  })
  const status = (): string => `${stage === 'plan' ? 'Planning' : progress.step()}: ${progress.task()}`

  const stops = (result: HostTaskResult): boolean => isFailure(result) && !result.ignored

  const printTask = (task: TaskInfo, shown: readonly HostTaskResult[]): void => {
    const isExplained = (result: HostTaskResult): boolean => stops(result) && isForeseen(result)
    // A shipped rescue reports the problem itself, with what it has undone.
    printRows(errorRows(shown.filter((result) => isExplained(result) && !(task.shipped && result.rescued))))
    const lines = resultLines(
      shown.filter((result) => !isExplained(result)),
      { verbosity: 0, at: task.at, paint },
    )
    const fitted = (line: string): string[] => (shown.every(stops) ? wrappedLine(line, width) : [line])
    if (lines.length > 0) print([taskTitle(task), ...lines.flatMap((line) => fitted(`  ${line}`))])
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

  const announce = (plan: Announcement | undefined): void => {
    if (!plan) return
    print(summaryLines([{ ...plan, lines: [] }], paint, width).slice(1))
    progress.follow(plan.steps)
  }

  const finishTask = (task: TaskInfo): void => {
    const all = results.get(task.id)?.all ?? []
    results.delete(task.id)
    const speaks = ({ items }: HostTaskResult): boolean =>
      stage !== 'plan' && items.some(({ says }) => says !== undefined)
    // The message of a task that runs once concerns no single host.
    const isAlone = all.length === 1 && !isRolling
    const isMessage = (result: HostTaskResult): boolean =>
      (task.shipped || isAlone) && speaks(result) && !isDetailed(result)
    const messages = all
      .filter(isMessage)
      .map((result): HostTaskResult => (isAlone ? { ...result, once: true } : result))
    printRows(messageRows(messages, task.shipped ? isKnown : () => false))
    for (const text of messages.flatMap(({ items }) => items.flatMap(warningTexts))) known.add(text)
    printTask(
      task,
      all.filter((result) => !isMessage(result) && (isDetailed(result) || speaks(result))),
    )
    announce(takeAnnouncement?.())
  }

  const finishRun = (event: Extract<RunEvent, { type: 'run_finished' }>): void => {
    // The half of a refused plan would only push the remedy off the screen.
    const unread = event.summaries?.filter(({ lines, rows }) =>
      rows ? !isRefused : !reviewed || !lines.every(isKnown),
    )
    const summaries = [...customLines(event.custom), ...summaryLines(unread, paint, width)]
    const hasResult = stage === 'apply' || Object.values(event.stats).some(({ changed }) => changed > 0)
    if (!isQuiet && hasResult && !isCheck && event.exitCode === 0)
      print([`Done in ${seconds(event.durationMs)}.`])
    else if (
      !isQuiet &&
      stage !== 'plan' &&
      (takeAnnouncement || (hasResult && isCheck) || (!hasPrinted && summaries.length === 0))
    )
      print([closingLine(event)])
    print(summaries)
    const next = nextLine(event)
    if (next !== undefined) print(['', next])
  }

  const collect = (task: TaskInfo, result: HostTaskResult): void => {
    results.getOrInsert(task.id, { task, all: [] }).all.push(result)
    isRefused ||= stops(result) && result.status === 'failed' && !result.rescued && isForeseen(result)
    if (stops(result)) failureTimer ??= setTimeout(printFailures, 5000)
  }

  const printMessage = ({ level, text }: Extract<RunEvent, { type: 'message' }>): void =>
    print(
      `${level}: ${sanitize(text)}`
        .split('\n')
        .flatMap((line) => wrappedLine(line, width))
        .map((line) => paint(level === 'error' ? 'red' : 'yellow', line)),
    )

  const start = (check: boolean): void => {
    isCheck = check
    if (screen) screen.showStatus(status)
    else
      slowTimer = setTimeout(
        () => print([`  ${status()}`]),
        slowTaskMs[takeAnnouncement ? 'announced' : 'usual'],
      )
  }

  return {
    handle(event) {
      progress.handle(event)
      if (event.type === 'run_started') start(event.check)
      else if (event.type === 'play_started' || event.type === 'batch_started')
        isRolling = event.type === 'batch_started'
      else if (event.type === 'task_started' || event.type === 'waiting') slowTimer?.refresh()
      else if (event.type === 'host_finished') collect(event.task, event.result)
      else if (event.type === 'task_finished') finishTask(event.task)
      else if (event.type === 'message' && !event.isDetail) printMessage(event)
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
