import { rmSync } from 'node:fs'
import { connect } from 'node:net'
import { ConnectError } from '../../transport.js'
import { keeperSockets } from './folder.js'
import { type Notice, type Request, receive, send, toError } from './protocol.js'

/** A run's control socket. When it closes, the keeper closes every connection that the run has not released. */
export interface Control {
  readonly path: string
  /** @throws ConnectError */
  request(request: Request): Promise<unknown>
  /** Sends a request and ignores its result. */
  post(request: Request): void
  readonly closed: Promise<void>
  close(): void
}

export const keeperLost = 'the process that keeps connections has ended or does not answer'

const pingMs = 5000
/** The timeout is counted in intervals, not elapsed time, because this process may itself have been suspended or busy. */
const maxSilentIntervals = 3

/**
 * @returns undefined if no keeper is listening on the socket
 * @throws ConnectError if the keeper does not answer
 */
export async function openControl(
  path: string,
  onNotice: (notice: Notice) => void = () => {},
): Promise<Control | undefined> {
  const socket = connect(path)
  const pending = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
  let lastId = 0
  let silentIntervals = 0
  const timer = setInterval(() => {
    if (++silentIntervals > maxSilentIntervals) socket.destroy()
    else control.post({ type: 'ping' })
  }, pingMs)
  socket.on('error', ({ code }: NodeJS.ErrnoException) => {
    // Remove the stale socket file of a killed keeper.
    if (code === 'ECONNREFUSED') rmSync(path, { force: true })
  })
  socket.once('close', () => {
    clearInterval(timer)
    for (const { reject } of pending.values()) reject(new ConnectError('closed', keeperLost))
  })
  receive<Notice>(socket, (notice) => {
    silentIntervals = 0
    if (notice.type !== 'reply') return onNotice(notice)
    if (notice.error) pending.get(notice.id)?.reject(toError(notice.error))
    else pending.get(notice.id)?.resolve(notice.value)
    pending.delete(notice.id)
  })
  const control: Control = {
    path,
    request: (request) =>
      new Promise((resolve, reject) => {
        if (socket.destroyed) return reject(new ConnectError('closed', keeperLost))
        pending.set(++lastId, { resolve, reject })
        send(socket, { ...request, id: lastId })
      }),
    post: (request) => void control.request(request).catch(() => undefined),
    closed: new Promise((resolve) => socket.once('close', () => resolve())),
    close: () => socket.destroy(),
  }
  try {
    await control.request({ type: 'ping' })
    return control
  } catch (error) {
    if (silentIntervals > maxSilentIntervals) throw error
    return undefined
  }
}

/** Closes the keeper's connections to one host, or to all hosts. Connections in use close when their run ends. */
export async function closeKeptConnections(
  host: string | undefined,
  warn: (text: string) => void,
): Promise<void> {
  for (const path of keeperSockets())
    try {
      const control = await openControl(path)
      await control?.request({ type: 'close-kept', host }).finally(control.close)
    } catch (error) {
      warn(`cannot close the connections kept at ${path}: ${(error as Error).message}`)
    }
}
