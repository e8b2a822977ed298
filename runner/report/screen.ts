import type { StatusLine } from './status-line.js'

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
      // listr2 takes 35 ms to load, and a short run draws no frame.
      statusLine ??= (await import('./status-line.js')).drawStatusLine(status)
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
