import type { Connections } from '../engine/host/connections.js'
import type { Ask } from '../transport/transport.js'
import { connectionsFor } from './connect.js'
import type { AppOptions } from './options/options.js'
import { type Passwords, readPasswords } from './passwords.js'
import type { ProcessContext } from './process-context.js'

interface Output {
  readonly ask: Ask
  warn(text: string): void
}

/** The passwords and connections of a command. Its runs share them, so a user answers each prompt once, and locks last. */
export interface Logins {
  /** Returns them to a run, and sends prompts and warnings to that run from now on. */
  open(output: Output): Promise<{ readonly passwords: Passwords; readonly connections: Connections }>
  close(): Promise<void>
}

export function createLogins(options: AppOptions, { stderr, abort }: ProcessContext): Logins {
  let current: Output
  let opened: Awaited<ReturnType<Logins['open']>> | undefined
  return {
    async open(output) {
      current = output
      if (opened) return opened
      const passwords = await readPasswords(options, output.ask)
      const { hostKeyPolicy, ansible } = options
      if (hostKeyPolicy === 'off' || (!hostKeyPolicy && ansible?.checksHostKeys === false))
        stderr.write('warning: host key checking is off: any machine that answers is accepted as the host\n')
      const toCurrent: Output = { ask: (...args) => current.ask(...args), warn: (text) => current.warn(text) }
      opened = { passwords, connections: await connectionsFor(options, toCurrent, abort) }
      return opened
    },
    close: async () => opened?.connections.close(),
  }
}
