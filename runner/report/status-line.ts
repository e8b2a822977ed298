import { Listr, Spinner } from 'listr2'

export interface StatusLine {
  update(text: string): void
  remove(): Promise<unknown>
}

/** A spinner that turns with each frame. The timer of listr2's own would draw ten more frames a second. */
class FrameSpinner extends Spinner {
  override start(): void {}
}

/** Draws a line with a spinner. listr2 only displays it, and never controls tasks or handles signals. */
export function drawStatusLine(title: string): StatusLine {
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
