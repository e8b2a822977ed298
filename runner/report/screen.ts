import { Listr, Spinner } from 'listr2'

/** The time between two frames. Drawing is slow, so the clock starts a frame, not an event. */
const frameMs = 200

/** A terminal with lines that are written once, and a status line below them. */
export interface Screen {
  /** Adds lines to the next frame. */
  print(lines: readonly string[]): void
  /** Shows the current result of `status` in every frame. */
  showStatus(status: () => string): void
  /** Removes the status line, and writes the pending lines. */
  flush(): Promise<void>
  /** Frees the terminal for a prompt, until the returned function is called. */
  suspend(): Promise<() => void>
}

/** @param stop the first interrupt */
export function createScreen(write: (text: string) => void, stop?: AbortSignal): Screen {
  let pendingText = ''
  let statusLine: StatusLine | undefined
  let clock: NodeJS.Timeout | undefined
  let drawn: Promise<void> = Promise.resolve()
  let pendingPrompts = 0

  /** listr2 captures other output, so the status line is removed before lines are written. */
  const drawFrame = (status?: string): Promise<void> => {
    const text = pendingText
    pendingText = ''
    drawn = drawn.then(async () => {
      if (text !== '' || status === undefined) {
        await statusLine?.remove()
        statusLine = undefined
      }
      if (text !== '') write(text)
      if (status === undefined) return
      statusLine ??= drawStatusLine(status)
      statusLine.update(status)
    })
    return drawn
  }

  /** Releases the notice of the interrupt, which listr2 has captured. */
  const showNotice = (): void => void drawFrame()

  return {
    print(lines) {
      for (const line of lines) pendingText += `${line}\n`
    },
    showStatus(status) {
      stop?.addEventListener('abort', showNotice)
      clearInterval(clock)
      clock = setInterval(() => pendingPrompts === 0 && drawFrame(status()), frameMs)
    },
    flush() {
      stop?.removeEventListener('abort', showNotice)
      clearInterval(clock)
      return drawFrame()
    },
    async suspend() {
      pendingPrompts++
      const cleared = drawFrame()
      const answered = Promise.withResolvers<void>()
      drawn = cleared.then(() => answered.promise)
      await cleared
      return () => {
        pendingPrompts--
        answered.resolve()
      }
    },
  }
}

interface StatusLine {
  update(text: string): void
  remove(): Promise<unknown>
}

/** A spinner that turns with each frame. The timer of listr2's own would draw ten more frames a second. */
class FrameSpinner extends Spinner {
  override start(): void {}
}

/** Draws a line with a spinner. listr2 only displays it, and never controls tasks or handles signals. */
function drawStatusLine(title: string): StatusLine {
  const removed = Promise.withResolvers<void>()
  const spinner = new FrameSpinner()
  let line = { title }
  const task = (_context: unknown, running: typeof line): Promise<void> => {
    line = running
    return removed.promise
  }
  const ended = new Listr([{ title, task }], {
    registerSignalListeners: false,
    fallbackRenderer: 'silent',
    rendererOptions: { clearOutput: true, spinner },
  }).run()
  return {
    update(text) {
      spinner.spin()
      line.title = text
    },
    remove() {
      removed.resolve()
      return ended
    },
  }
}
