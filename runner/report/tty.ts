import { Listr, type ListrTaskWrapper } from 'listr2'
import type { HostTaskResult, Reporter, RunEvent, TaskInfo } from '../events.js'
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
import { hostCount, hostList } from './host-list.js'
import { closingLine, customLines, nextLine, recapLines, summaryLines } from './recap.js'
import { resultLines } from './results.js'

/** The line limit per drawing. listr2 lays out every line on each frame, so above it, listr2 is restarted. */
const maxDrawnLines = 300

export interface TtyOptions {
  readonly colour: boolean
  readonly verbosity: number
  readonly showsResults?: boolean | undefined
  write(text: string): void
}

// biome-ignore lint/suspicious/noExplicitAny: these are listr2's renderer type parameters, which are unused here.
type Wrapper = ListrTaskWrapper<unknown, any, any>

interface TaskView {
  readonly task: TaskInfo
  /** The results that have not been shown yet. */
  readonly results: HostTaskResult[]
  /** The failures that were already shown while the task was running. */
  readonly reported: Set<string>
  failureTimer: NodeJS.Timeout | undefined
}

/** The state of the current play, which is tracked even while it is not drawn. */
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
  readonly lines: string[]
  /** The number of lines below the play in the current drawing. */
  drawnLines: number
  failed: boolean
  /** Ends the drawing. */
  finish: () => void
  redraw: () => void
}

/** Creates the live reporter. Each play has a line with its current task and pending hosts, with the changes listed below. */
export function createTtyReporter(options: TtyOptions): Reporter {
  const paint = createPaint(options.colour)
  let play: PlayView | undefined
  let drawn: Promise<unknown> = Promise.resolve()
  /** The number of pending prompts. */
  let pendingPrompts = 0
  const messages: string[] = []
  let messageTimer: NodeJS.Timeout | undefined

  const show = (view: PlayView): void => {
    const playEnded = new Promise<void>((resolve) => {
      view.finish = resolve
    })
    drawn = drawn.then(() => draw(view, playEnded, paint))
  }

  const onPlayStarted = (event: Extract<RunEvent, { type: 'play_started' }>): void => {
    play = newView(event)
    show(play)
  }

  /** Stops listr2 during a prompt and restarts it afterwards, because it captures and overdraws other terminal output. */
  const suspend = async (): Promise<() => void> => {
    pendingPrompts++
    play?.finish()
    const drawingDone = drawn
    let resume = (): void => undefined
    const resumed = new Promise<void>((resolve) => {
      resume = resolve
    })
    drawn = drawn.then(() => resumed)
    await drawingDone
    return () => {
      resume()
      if (--pendingPrompts === 0 && play) show(play)
    }
  }

  const printResults = (view: TaskView, results: readonly HostTaskResult[]): void => {
    if (!play) return
    const lines = taskLines(view, results, options, paint)
    play.drawnLines += lines.length
    if (play.drawnLines <= maxDrawnLines) {
      play.lines.push(...lines)
      play.redraw()
      return
    }
    printLines(lines)
  }

  /** Prints lines outside of the drawing, which then starts again below them. */
  const printLines = (lines: readonly string[]): void => {
    play?.finish()
    afterDrawing(() => options.write(`${lines.join('\n')}\n`))
    if (!play) return
    play.drawnLines = 0
    if (pendingPrompts === 0) show(play)
  }

  const showMessages = (): void => {
    clearTimeout(messageTimer)
    if (messages.length > 0) printLines(messages.splice(0))
  }

  /** Messages are batched briefly. They cannot wait for the end of the play: a login may need the user to open a URL. */
  const onMessage = ({ level, text }: Extract<RunEvent, { type: 'message' }>): void => {
    messages.push(paint(level === 'error' ? 'red' : 'yellow', sanitize(text)))
    if (!play) showMessages()
    else if (messages.length === 1) messageTimer = setTimeout(showMessages, 1000)
  }

  const endPlay = (): void => {
    play?.finish()
    play = undefined
    showMessages()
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
    const view = play.tasks.get(task.id) ?? {
      task,
      results: [],
      reported: new Set(),
      failureTimer: undefined,
    }
    play.tasks.set(task.id, view)
    play.pendingHosts.delete(result.host)
    view.results.push(result)
    play.redraw()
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

  const afterDrawing = (write: () => void): void => {
    drawn = drawn.then(write)
  }

  const onTaskStarted = (event: Extract<RunEvent, { type: 'task_started' }>): void => {
    if (!play) return
    play.task = taskTitle(event.task)
    play.taskStarted = performance.now()
    for (const host of event.hosts) play.pendingHosts.add(host)
    play.redraw()
  }

  const printRecap = (event: Extract<RunEvent, { type: 'run_finished' }>): void => {
    options.write(`\n${paint('bold', 'RECAP')}\n`)
    for (const line of [
      ...recapLines(event.stats, paint, process.stdout.columns),
      ...customLines(event.custom),
    ])
      options.write(`${line}\n`)
    for (const line of [closingLine(event), ...summaryLines(event.summaries, paint)])
      options.write(`${line}\n`)
    const next = nextLine(event)
    if (next !== undefined) options.write(`\n${next}\n`)
  }

  const handle = (event: RunEvent): void => {
    if (event.type === 'play_started') onPlayStarted(event)
    else if (event.type === 'batch_started' && play) play.batch = `batch ${event.index} of ${event.of}`
    else if (event.type === 'task_started') onTaskStarted(event)
    else if (event.type === 'host_finished') onHostFinished(event.task, event.result)
    else if (event.type === 'task_finished') onTaskFinished(event.task)
    else if (event.type === 'play_finished') endPlay()
    else if (event.type === 'message') onMessage(event)
    else if (event.type === 'run_finished') afterDrawing(() => printRecap(event))
  }
  return {
    handle,
    suspend,
    async close() {
      endPlay()
      await drawn
    },
  }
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
    lines: [],
    drawnLines: 0,
    failed: false,
    finish: () => undefined,
    redraw: () => undefined,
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
  const hosts = hostList(brief.map((result) => result.host).sort())
  const lines =
    brief.length > 0 ? [`${paint(colours.changed, marks.changed)} ${title}  ${paint('gray', hosts)}`] : []
  return full.length === 0 ? lines : [...lines, paint('gray', title), ...full.map((line) => `  ${line}`)]
}

/** Draws one play with listr2. It only displays events, and never controls tasks or handles signals. */
async function draw(view: PlayView, playEnded: Promise<void>, paint: Paint): Promise<void> {
  const list = new Listr(
    [
      {
        title: view.name,
        task: async (_context, task) => {
          view.redraw = () => redraw(view, task, paint)
          view.redraw()
          const tick = setInterval(view.redraw, 1000)
          await playEnded
          clearInterval(tick)
          view.redraw()
          // Updates that arrive from now on are kept for the next drawing.
          view.redraw = () => undefined
          task.title = heading(view, paint)
          if (view.failed) throw new Error(task.title)
        },
        rendererOptions: { outputBar: Number.POSITIVE_INFINITY, persistentOutput: true },
      },
    ],
    {
      registerSignalListeners: false,
      exitOnError: false,
      rendererOptions: { showErrorMessage: false, collapseErrors: false },
    },
  )
  await list.run()
}

function heading(view: PlayView, paint: Paint): string {
  const elapsed = seconds(performance.now() - view.started)
  return `${view.name.padEnd(56)} ${paint('gray', `${hostCount(view.hosts)}  ${elapsed}`)}`
}

function redraw(view: PlayView, task: Wrapper, paint: Paint): void {
  const fresh = view.lines.splice(0)
  for (const line of fresh) task.output = line
  const waited = seconds(performance.now() - view.taskStarted)
  const names = [...view.pendingHosts]
  const shown =
    names.length > 4 ? `${names.slice(0, 4).join(' ')} and ${names.length - 4} more` : names.join(' ')
  const currentTask = view.pendingHosts.size > 0 ? `${view.task}: ${shown} (${waited})` : view.task
  task.title = [view.name, view.batch, paint('gray', sanitize(currentTask))].filter(Boolean).join('  ')
}
