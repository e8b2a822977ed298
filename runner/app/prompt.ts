import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { Interrupted } from '../errors.js'
import type { Reporter } from '../events.js'
import type { AppOptions } from './options/options.js'
import type { ProcessContext } from './process-context.js'

/** Whether to ask for what is missing instead of failing. The user must also see the question, which goes to stderr. */
export const mayAsk = ({ isInteractive }: AppOptions, { canAsk, ask }: ProcessContext): boolean =>
  isInteractive === true &&
  (canAsk ?? (ask !== undefined || Boolean(process.stdin.isTTY && process.stderr.isTTY)))

/**
 * Wraps `ask` for use during a run, and suspends the live output while it waits. Ctrl-C at a prompt raises no signal, so it
 * is forwarded as an interrupt. An interrupted run shows no further prompts.
 * @throws Error if there is no terminal, or Interrupted
 */
export function createAsk(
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
 * Prompts on the terminal, without echo if `private` is set. Resolves to an empty string if `until` is aborted first.
 * @throws Error if there is no terminal or it closes without an answer, or Interrupted on Ctrl-C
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
    // Editing the answer draws its line again.
    lines.setPrompt(`${text.split('\n').at(-1)}: `)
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
    // After Ctrl-D or a terminal hangup, no answer can arrive.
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
