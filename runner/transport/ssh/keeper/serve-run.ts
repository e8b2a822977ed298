import { setMaxListeners } from 'node:events'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { createDialer } from '../dialer.js'
import type { Pool } from './pool.js'
import { type LeaseRequest, type Notice, type Request, send, toError, toFailure } from './protocol.js'
import type { Lease } from './relay.js'

/** How long to wait for the programs of a finished run to exit before closing their connection. */
const drainMs = 2000

export type RequestHandler = (request: Request & { readonly id: number }) => void

/**
 * Serves the control socket of one run. Each run gets a new dialer, so keys and known_hosts files are reread.
 * @param leases the leases of all runs, by ID
 */
export function serveRun(socket: Socket, pool: Pool, leases: Map<string, Lease>): RequestHandler {
  const notify = (notice: Notice): void => void send(socket, notice)
  const questions: { resolve(text: string): void; reject(error: Error): void }[] = []
  const runLeases = new Set<string>()
  const ended = new AbortController()
  setMaxListeners(0, ended.signal)
  const dial = createDialer(
    {
      warn: (text) => notify({ type: 'warning', text }),
      ask: (text) =>
        new Promise((resolve, reject) =>
          notify({ type: 'question', question: questions.push({ resolve, reject }) - 1, text }),
        ),
    },
    ended.signal,
  )

  const lease = async (id: string, request: LeaseRequest): Promise<number | undefined> => {
    const login = await pool.acquire(request, () => dial(request.route, ended.signal))
    const onClose = (): void => notify({ type: 'lost', lease: id, reason: login.remote.lostReason()! })
    login.client.once('close', onClose)
    leases.set(id, { login, idleMs: request.idleMs, channels: new Map(), onClose })
    runLeases.add(id)
    if (ended.signal.aborted) await release(id, false)
    return login.remote.deadAfterSeconds
  }
  const release = async (id: string, keeps: boolean): Promise<void> => {
    if (!runLeases.delete(id)) return
    const { login, idleMs, channels, onClose } = leases.get(id)!
    const ends = [...channels.values()].map(async (channel) => (await channel).ended)
    const drained = Promise.allSettled(ends)
    if (keeps) await Promise.race([drained, sleep(drainMs)])
    leases.delete(id)
    login.client.removeListener('close', onClose)
    await (keeps && channels.size === 0 ? pool.release(login, idleMs) : pool.discard(login))
  }
  const perform = async (request: Request): Promise<unknown> => {
    switch (request.type) {
      case 'ping':
        return undefined
      case 'lease':
        return lease(request.lease, request)
      case 'release':
        return release(request.lease, request.keeps)
      case 'close-kept':
        return pool.evict(request.host)
      case 'answer': {
        const question = questions[request.question]
        delete questions[request.question]
        return request.error
          ? question?.reject(toError(request.error))
          : question?.resolve(request.text ?? '')
      }
      default: {
        const channel = await leases.get(request.lease)?.channels.get(request.channel)
        return request.type === 'kill-channel' ? channel?.signal('KILL') : channel?.close()
      }
    }
  }

  // Close the connections of a killed run, which also releases its locks, just as without a keeper.
  socket.once('close', () => {
    ended.abort()
    for (const question of questions) question?.reject(new Error('the run has ended'))
    for (const id of runLeases) void release(id, false)
  })
  return (request) =>
    void perform(request).then(
      (value) => notify({ type: 'reply', id: request.id, value }),
      (error) => notify({ type: 'reply', id: request.id, error: toFailure(error) }),
    )
}
