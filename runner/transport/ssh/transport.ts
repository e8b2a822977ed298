import { setMaxListeners } from 'node:events'
import type { Remote } from '../session/channel.js'
import type { Target } from '../transport.js'
import type { ConfigContext } from './config/state.js'
import { createDialer, type DialerOptions } from './dialer.js'
import { keeperClient } from './keeper/client.js'
import { resolveRoute } from './route.js'

export interface SshOptions extends Omit<DialerOptions, 'warn'> {
  readonly context: ConfigContext
  /** How long connections stay open for the next run. */
  readonly keepMs: number | undefined
}

/** Opens the SSH connections of a run: directly, or through the keeper process if `keepMs` is set. */
export interface SshTransport {
  /** @throws ConnectError */
  connect(target: Target, signal?: AbortSignal): Promise<{ readonly remote: Remote; readonly user: string }>
  close(): Promise<void>
}

export function sshTransport({ context, keepMs, ...rest }: SshOptions): SshTransport {
  const options = { ...rest, warn: context.warn }
  const ended = new AbortController()
  setMaxListeners(0, ended.signal)
  const dial = createDialer(options, ended.signal)
  const keeper = keepMs ? keeperClient(keepMs, options) : undefined
  return {
    async connect(target, signal) {
      const route = resolveRoute(target, context)
      const remote = (await keeper?.lease(route)) ?? (await dial(route, signal)).remote
      return { remote, user: route.settings.user }
    },
    async close() {
      ended.abort()
      await keeper?.close()
    },
  }
}
