import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { Interrupted } from '../errors.js'
import type { Reporter } from '../events.js'

/**
 * Asks as a run does: nothing is drawn meanwhile. Ctrl-C at a question interrupts the run, which gets no signal while the
 * terminal reads a line; an interrupted run asks nothing any more.
 * @throws Error where there is no terminal; Interrupted
 */
export function askWithin(
  { stop, interrupt }: { readonly stop: AbortSignal; readonly interrupt: () => void },
  { suspend }: Pick<Reporter, 'suspend'>,
  ask: typeof askTerminal,
): typeof askTerminal {
  return async (text, options) => {
    const resume = await suspend?.()
    try {
      if (stop.aborted) throw new Interrupted()
      const until = options.until ? AbortSignal.any([options.until, stop]) : stop
      const answer = await ask(text, { ...options, until })
      if (stop.aborted) throw new Interrupted()
      return answer
    } catch (error) {
      if (error instanceof Interrupted && !stop.aborted) interrupt()
      throw error
    } finally {
      resume?.()
    }
  }
}

/**
 * Asks the user at the terminal; what is typed for a private question is not shown. If the signal comes first, the answer is
 * empty.
 * @throws Error without a terminal, or without an answer; Interrupted
 */
export function askTerminal(
  text: string,
  options: { private: boolean; until?: AbortSignal },
): Promise<string> {
  const { stdin, stderr } = process
  if (!stdin.isTTY) return Promise.reject(new Error('there is no terminal to ask on'))
  return new Promise((resolve, reject) => {
    const muted = new Writable({ write: (_chunk, _encoding, done) => done() })
    const lines = createInterface({ input: stdin, output: options.private ? muted : stderr, terminal: true })
    stderr.write(`${text}: `)
    lines.on('SIGINT', () => {
      reject(new Interrupted())
      lines.close()
    })
    const end = (answer: string) => {
      resolve(answer)
      lines.close()
    }
    const giveUp = () => {
      stderr.write('\n')
      end('')
    }
    options.until?.addEventListener('abort', giveUp, { once: true })
    // Ctrl-D, or a terminal that is gone: nobody answers any more.
    lines.once('close', () => {
      options.until?.removeEventListener('abort', giveUp)
      reject(new Error('the terminal was closed without an answer'))
    })
    lines.once('line', (answer) => {
      if (options.private) stderr.write('\n')
      end(answer)
    })
  })
}
