import type { HostTaskResult, Reporter, RunEvent, TaskInfo } from '../events.js'
import { asWords, hostCount, hostList } from '../host-ranges.js'
import {
  colours,
  createPaint,
  isFailure,
  marks,
  oneLine,
  type Paint,
  sanitize,
  seconds,
  taskTitle,
} from './format.js'
import { closingLine, customLines, nextLine, recapLines, summaryLines } from './recap.js'
import { resultLines } from './results.js'
import { createScreen } from './screen.js'

export interface TtyOptions {
  readonly colour: boolean
  readonly verbosity: number
  readonly showsResults?: boolean | undefined
  readonly stop?: AbortSignal
  write(text: string): void
}

interface TaskView {
  readonly task: TaskInfo
  /** The results that have not been shown yet. */
  readonly results: HostTaskResult[]
  /** The failures that were already shown while the task was running. */
  readonly reported: Set<string>
  failureTimer: NodeJS.Timeout | undefined
}

/** The state of the current play. */
interface PlayView {
  readonly name: string
  readonly hosts: readonly string[]
  readonly started: number
  batch: string
  task: string
  taskStarted: number
  readonly pendingHosts: Set<string>
  /** The running tasks, by ID. */
  readonly tasks: Map<TaskInfo['id'], TaskView>
  /** Whether the play's name was printed, which happens before its first result. */
  hasHeading: boolean
  failed: boolean
}

/** Creates the live reporter. It lists the changes of a play above a line with the current task and the pending hosts. */
export function createTtyReporter(options: TtyOptions): Reporter {
  const paint = createPaint(options.colour)
  const screen = createScreen(options.write, options.stop)
  let play: PlayView | undefined

  const print = (lines: readonly string[]): void => {
    screen.print(lines)
    if (!play) void screen.flush()
  }

  const onPlayStarted = (event: Extract<RunEvent, { type: 'play_started' }>): void => {
    const view = newView(event)
    play = view
    screen.showStatus(() => statusOf(view, paint))
  }

  const printResults = (view: TaskView, results: readonly HostTaskResult[]): void => {
    const lines = taskLines(view, results, options, paint)
    if (!play || lines.length === 0) return
    if (!play.hasHeading) print([`${paint('yellow', '❯')} ${play.name}`])
    play.hasHeading = true
    print(lines.map((line) => `  ${line}`))
  }

  const onMessage = ({ level, text }: Extract<RunEvent, { type: 'message' }>): void =>
    print([paint(level === 'error' ? 'red' : 'yellow', sanitize(text))])

  const endPlay = (): Promise<void> => {
    if (play) print([outcomeOf(play, paint)])
    play = undefined
    return screen.flush()
  }

  /** Shows the failures collected so far. They are batched briefly, because hosts often fail together with the same error. */
  const showFailures = (view: TaskView): void => {
    view.failureTimer = undefined
    const results = view.results.splice(0)
    view.results.push(...results.filter((each) => !isFailure(each)))
    printResults(view, results.filter(isFailure))
  }

  const onHostFinished = (task: TaskInfo, result: HostTaskResult): void => {
    if (!play) return
    const view = play.tasks.getOrInsertComputed(task.id, () => ({
      task,
      results: [],
      reported: new Set(),
      failureTimer: undefined,
    }))
    play.pendingHosts.delete(result.host)
    view.results.push(result)
    if (!isFailure(result)) return
    play.failed ||= !result.ignored
    view.failureTimer ??= setTimeout(() => showFailures(view), 1000)
  }

  const onTaskFinished = (task: TaskInfo): void => {
    const view = play?.tasks.get(task.id)
    if (!view) return
    clearTimeout(view.failureTimer)
    printResults(view, view.results)
    play?.tasks.delete(task.id)
  }

  const onTaskStarted = (event: Extract<RunEvent, { type: 'task_started' }>): void => {
    if (!play) return
    play.task = taskTitle(event.task)
    play.taskStarted = performance.now()
    for (const host of event.hosts) play.pendingHosts.add(host)
  }

  const printRecap = (event: Extract<RunEvent, { type: 'run_finished' }>): void => {
    void endPlay()
    const next = nextLine(event)
    print([
      '',
      paint('bold', 'RECAP'),
      ...recapLines(event.stats, paint, process.stdout.columns),
      ...customLines(event.custom),
      closingLine(event),
      ...summaryLines(event.summaries, paint),
      ...(next === undefined ? [] : ['', next]),
    ])
  }

  const handle = (event: RunEvent): void => {
    if (event.type === 'play_started') onPlayStarted(event)
    else if (event.type === 'batch_started' && play) play.batch = `batch ${event.index} of ${event.of}`
    else if (event.type === 'waiting' && play) play.task = `waiting for ${oneLine(event.subject)}`
    else if (event.type === 'task_started') onTaskStarted(event)
    else if (event.type === 'host_finished') onHostFinished(event.task, event.result)
    else if (event.type === 'task_finished') onTaskFinished(event.task)
    else if (event.type === 'play_finished') void endPlay()
    else if (event.type === 'message') onMessage(event)
    else if (event.type === 'run_finished') printRecap(event)
  }
  return { handle, suspend: screen.suspend, close: endPlay }
}

function newView(event: Extract<RunEvent, { type: 'play_started' }>): PlayView {
  return {
    name: oneLine(event.play),
    hosts: event.hosts,
    started: performance.now(),
    batch: '',
    task: '',
    taskStarted: performance.now(),
    pendingHosts: new Set(),
    tasks: new Map(),
    hasHeading: false,
    failed: false,
  }
}

/**
 * Formats a task's results. Simple changes share one line that lists the hosts. Other results, and all results at higher
 * verbosity, are shown in full.
 */
function taskLines(
  { task, reported }: TaskView,
  results: readonly HostTaskResult[],
  { verbosity, showsResults }: TtyOptions,
  paint: Paint,
): string[] {
  const title = taskTitle(task)
  const isBrief = ({ status, items }: HostTaskResult): boolean =>
    verbosity === 0 &&
    !showsResults &&
    status === 'changed' &&
    items.every((item) => item.differences.length === 0 && item.says === undefined)
  const brief = results.filter(isBrief)
  const full = resultLines(
    results.filter((result) => !isBrief(result)),
    { verbosity, showsResults, reported, at: task.at, paint },
  )
  const hosts = hostList(
    brief.map((result) => result.host),
    asWords,
  )
  const lines =
    brief.length > 0 ? [`${paint(colours.changed, marks.changed)} ${title}  ${paint('gray', hosts)}`] : []
  return full.length === 0 ? lines : [...lines, paint('gray', title), ...full.map((line) => `  ${line}`)]
}

function outcomeOf(view: PlayView, paint: Paint): string {
  const status = view.failed ? 'failed' : 'ok'
  const details = `${hostCount(view.hosts)}  ${seconds(performance.now() - view.started)}`
  return `${paint(colours[status], marks[status])} ${view.name.padEnd(56)} ${paint('gray', details)}`
}

function statusOf(view: PlayView, paint: Paint): string {
  const waited = seconds(performance.now() - view.taskStarted)
  const shown = hostList([...view.pendingHosts], { separator: ' ' })
  const currentTask = view.pendingHosts.size > 0 ? `${view.task}: ${shown} (${waited})` : view.task
  return [view.name, view.batch, paint('gray', sanitize(currentTask))].filter(Boolean).join('  ')
}
