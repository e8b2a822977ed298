import type { Connections, OpenConnection } from '../engine/host/connections.js'
import type { Secret } from '../secrets/secret.js'
import type { Ask, Target } from '../transport/transport.js'
import { connectionsFor } from './connect.js'
import type { AppOptions } from './options/options.js'
import { type Passwords, readPasswords } from './passwords.js'
import type { ProcessContext } from './process-context.js'
import { mayAsk } from './prompt.js'
import { becomePasswordQuestion } from './questions/become-password.js'
import { hostKeyQuestion } from './questions/host-keys.js'

interface Output {
  readonly ask: Ask
  warn(text: string): void
  /** Masks a password in the output. */
  conceal(password: Secret): void
  /** Returns the hosts of the current play. */
  upcoming(): readonly Target[]
}

/** The passwords and connections of a command. Its runs share them, so a user answers each prompt once, and locks last. */
export interface Logins {
  /** Returns them to a run, and sends prompts and warnings to that run from now on. */
  open(output: Output): Promise<{ readonly passwords: Passwords; readonly connections: Connections }>
  close(): Promise<void>
}

export function createLogins(options: AppOptions, context: ProcessContext): Logins {
  const { stderr, abort } = context
  let current: Output
  let opened: Awaited<ReturnType<Logins['open']>> | undefined
  const ask: Ask = (...args) => current.ask(...args)

  /** Opens connections that ask for unknown host keys and a missing become password. */
  const asking = (): OpenConnection => {
    const open: OpenConnection = options.ansible?.demandsKnownKeys
      ? (target, dial) => dial(target)
      : hostKeyQuestion({ ask, upcoming: () => current.upcoming() })
    const withPassword = becomePasswordQuestion(ask, (become) => {
      current.conceal(become)
      opened = { ...opened!, passwords: { ...opened!.passwords, become } }
    })
    return (target, dial) => open(target, dial).then(withPassword)
  }

  return {
    async open(output) {
      current = output
      if (opened) return opened
      const passwords = await readPasswords(options, output.ask)
      const { hostKeyPolicy, ansible } = options
      if (hostKeyPolicy === 'off' || (!hostKeyPolicy && ansible?.checksHostKeys === false))
        stderr.write('warning: host key checking is off: any machine that answers is accepted as the host\n')
      const openWith = mayAsk(options, context) ? asking() : undefined
      const toCurrent = { ask, warn: (text: string) => current.warn(text) }
      opened = { passwords, connections: await connectionsFor(options, toCurrent, abort, openWith) }
      return opened
    },
    close: async () => opened?.connections.close(),
  }
}
