import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { abortable } from '../../transport/abortable.js'
import { ConnectError, type Connection, type Target, type Transport } from '../../transport/transport.js'
import { createLimit } from '../limits.js'

/** One connection per host and target, opened when first needed and kept for the run. */
export interface Connections {
  /** @throws ConnectError; the same one again for a host that could not be reached */
  to(target: Target): Promise<Connection>
  /** A new connection in place of one that was lost, or of one that could not be opened; the same for all who ask. */
  again(target: Target, lost: Connection | undefined): Promise<Connection>
  /** Waits for a host whose connection was lost, for half a minute at most. @throws ConnectError */
  back(target: Target): Promise<Connection>
  /** Close what is open to a host; the next use opens it anew. */
  closeHost(name: string): Promise<void>
  /** Leaves everything to the next run or closes it, within a few seconds. Nothing can be opened afterwards. */
  close(): Promise<void>
}

/** How many handshakes go on at once: each costs the controller some milliseconds of CPU. */
const maxHandshakes = 32
/** A host that does not answer any more must not hold up the end of a run. */
const closeMs = 2500
/** A host that is lost is back by then, if all that it did was to restart its sshd or to lose a packet or two. */
const backMs = 30_000
const backPauseMs = 1000

interface Entry {
  readonly name: string
  readonly connection: Promise<Connection>
}

/** Owns every connection of a run, from the attempt to open it until it is closed. */
export function createConnections(transport: Transport, abort: AbortSignal): Connections {
  const closed = new AbortController()
  const signal = AbortSignal.any([abort, closed.signal])
  setMaxListeners(0, signal)
  /** By target: those that are in use. */
  const current = new Map<string, Entry>()
  /** All that are not closed yet, those that were replaced included. */
  const owned = new Set<Entry>()
  const limit = createLimit(maxHandshakes)

  const open = (target: Target): Entry => {
    const connection = limit(() => {
      if (closed.signal.aborted) throw new ConnectError('closed', 'the run has ended')
      return abortable(transport.connect(target, signal), signal, (late) => late.close())
    })
    const entry = { name: target.name, connection }
    owned.add(entry)
    connection.catch(() => owned.delete(entry))
    return entry
  }

  /** @param leaves it may stay open for the next run */
  const close = async (entry: Entry, leaves = false): Promise<void> => {
    owned.delete(entry)
    const opened = await entry.connection.catch((error: unknown) => {
      if (error instanceof ConnectError) return undefined
      throw error
    })
    const ended = leaves && opened?.leave ? opened.leave() : opened?.close()
    await Promise.race([ended, sleep(closeMs, undefined, { ref: false })])
  }

  return {
    to(target) {
      const key = keyOf(target)
      const entry = current.get(key) ?? open(target)
      current.set(key, entry)
      return entry.connection
    },
    async again(target, lost) {
      const key = keyOf(target)
      const entry = current.get(key)
      const isLost = entry && (await entry.connection.catch(() => lost)) === lost
      // Whoever lost the same connection may have replaced it meanwhile.
      if (isLost && current.get(key) === entry) current.delete(key)
      return this.to(target)
    },
    async back(target) {
      const until = Date.now() + backMs
      for (;;) {
        const entry = current.get(keyOf(target))
        try {
          const connection = await this.to(target)
          if (connection.isOpen !== false || Date.now() >= until) return connection
        } catch (error) {
          if (Date.now() >= until || signal.aborted) throw error
          if (entry) await sleep(backPauseMs, undefined, { signal }).catch(() => undefined)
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
      const isRegular = !abort.aborted
      closed.abort()
      await Promise.all([...owned].map((entry) => close(entry, isRegular)))
      await transport.close?.()
    },
  }
}

function keyOf(target: Target): string {
  return JSON.stringify([target.connection, target.user, target.address, target.port, target.name])
}
