import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { createLimit } from '../../limits.js'
import { abortable } from '../../transport/abortable.js'
import {
  ConnectError,
  type Connection,
  maxRejectedLogins,
  type Target,
  type Transport,
} from '../../transport/transport.js'

/** One connection per host and target, opened on first use and reused for the whole run. */
export interface Connections {
  /** Returns the connection to a target. @throws ConnectError, which is cached and thrown again on later calls */
  get(target: Target): Promise<Connection>
  /** Replaces a connection that was lost or could not be opened. Concurrent callers share the new connection. */
  replace(target: Target, lost: Connection | undefined): Promise<Connection>
  /** Retries for up to 30 seconds to reconnect to a host whose connection was lost. @throws ConnectError */
  reconnect(target: Target): Promise<Connection>
  /** Closes all connections to a host. The next use reconnects. */
  closeHost(name: string): Promise<void>
  /** Closes each connection or keeps it for the next run, within a few seconds. No connection can be opened afterwards. */
  close(): Promise<void>
}

/** The maximum number of concurrent handshakes. Each one costs the controller a few milliseconds of CPU time. */
const maxHandshakes = 32
/** The timeout for closing a connection, so that an unresponsive host cannot delay the end of a run. */
const closeTimeoutMs = 2500
/** The timeout for reconnecting. It is long enough for an sshd restart or brief packet loss. */
const reconnectTimeoutMs = 30_000
const reconnectDelayMs = 1000

export type Dial = (target: Target) => Promise<Connection>

/** Opens a connection. It may dial more than once, and holds up no other host in between. */
export type OpenConnection = (target: Target, dial: Dial) => Promise<Connection>

interface Entry {
  readonly name: string
  readonly connection: Promise<Connection>
}

/** Owns every connection of a run, from the attempt to open it until it is closed. */
export function createConnections(
  transport: Transport,
  abort: AbortSignal,
  openWith: OpenConnection = (target, dial) => dial(target),
): Connections {
  const closed = new AbortController()
  const signal = AbortSignal.any([abort, closed.signal])
  setMaxListeners(0, signal)
  /** The connections in use, keyed by target. */
  const current = new Map<string, Entry>()
  /** Every connection that is not closed yet, including replaced ones. */
  const owned = new Set<Entry>()
  const limit = createLimit(maxHandshakes)

  const dial: Dial = (target) =>
    limit(() => {
      if (closed.signal.aborted) throw new ConnectError('closed', 'the run has ended')
      return abortable(transport.connect(target, signal), signal, (late) => late.close())
    })

  const open = (target: Target): Entry => {
    const connection = openWith(target, dial)
    const entry = { name: target.name, connection }
    owned.add(entry)
    connection.catch(() => owned.delete(entry))
    return entry
  }

  /** @param keepOpen whether the connection may stay open for the next run */
  const close = async (entry: Entry, keepOpen = false): Promise<void> => {
    owned.delete(entry)
    const opened = await entry.connection.catch((error: unknown) => {
      if (error instanceof ConnectError) return undefined
      throw error
    })
    const closing = keepOpen && opened?.leave ? opened.leave() : opened?.close()
    await Promise.race([closing, sleep(closeTimeoutMs, undefined, { ref: false })])
  }

  return {
    get(target) {
      const key = keyOf(target)
      return current.getOrInsertComputed(key, () => open(target)).connection
    },
    async replace(target, lost) {
      const key = keyOf(target)
      const entry = current.get(key)
      const isLost = entry && (await entry.connection.catch(() => lost)) === lost
      // Another caller that lost the same connection may already have replaced it.
      if (isLost && current.get(key) === entry) current.delete(key)
      return this.get(target)
    },
    async reconnect(target) {
      const until = Date.now() + reconnectTimeoutMs
      let rejections = 0
      for (;;) {
        const entry = current.get(keyOf(target))
        try {
          const connection = await this.get(target)
          if (connection.isOpen !== false || Date.now() >= until) return connection
        } catch (error) {
          if (!entry && error instanceof ConnectError && error.code === 'auth') rejections += 1
          if (Date.now() >= until || signal.aborted || rejections >= maxRejectedLogins) throw error
          if (entry) await sleep(reconnectDelayMs, undefined, { signal }).catch(() => undefined)
        }
        if (entry && current.get(keyOf(target)) === entry) current.delete(keyOf(target))
      }
    },
    async closeHost(name) {
      for (const [key, entry] of current) if (entry.name === name) current.delete(key)
      await Promise.all([...owned].filter((entry) => entry.name === name).map((entry) => close(entry)))
      await transport.closeKept?.(name)
    },
    async close() {
      const isGraceful = !abort.aborted
      closed.abort()
      await Promise.all([...owned].map((entry) => close(entry, isGraceful)))
      await transport.close?.()
    },
  }
}

function keyOf(target: Target): string {
  return JSON.stringify([target.connection, target.user, target.address, target.port, target.name])
}
