import { randomUUID } from 'node:crypto'
import { connect, type Socket } from 'node:net'
import { Readable } from 'node:stream'
import type { Channel, ChannelEnd, Remote } from '../../session/channel.js'
import { ConnectError } from '../../transport.js'
import { type Control, keeperLost } from './control.js'
import { type ChannelEvent, type Exec, type LeaseRequest, receive, send, toError } from './protocol.js'

/** The run's proxy for a connection that it leases from the keeper. */
export class LeasedRemote implements Remote {
  readonly lease: string = randomUUID()
  deadAfterSeconds: number | undefined
  readonly #control: Control
  readonly #sockets = new Set<Socket>()
  #lastChannel = 0
  #lost: string | undefined

  constructor(control: Control) {
    this.#control = control
  }

  /** @throws ConnectError if the login fails */
  async open(request: LeaseRequest): Promise<void> {
    this.deadAfterSeconds = (await this.#control.request({
      type: 'lease',
      lease: this.lease,
      ...request,
    })) as number
  }

  exec(command: string): Promise<Channel> {
    if (this.#lost !== undefined) return Promise.reject(new ConnectError('closed', this.#lost))
    const address = { lease: this.lease, channel: ++this.#lastChannel }
    const socket = connect(this.#control.path).on('error', () => {})
    this.#sockets.add(socket)
    send<Exec>(socket, { type: 'exec', ...address, command })
    const output = (): Readable => new Readable({ read: () => void socket.resume() })
    const streams = { stdout: output(), stderr: output() }
    let end: ChannelEnd | undefined
    return new Promise((resolve, reject) => {
      const ended = new Promise<ChannelEnd>((settle) =>
        socket.once('close', () => {
          this.#sockets.delete(socket)
          if (!end) this.markLost(keeperLost)
          reject(new ConnectError('closed', this.#lost ?? keeperLost))
          for (const stream of Object.values(streams)) stream.push(null)
          // Let the streams deliver their buffered data first.
          setImmediate(settle, end ?? unknownEnd)
        }),
      )
      receive<ChannelEvent>(socket, (event) => {
        switch (event.type) {
          case 'started':
            return resolve({
              ...streams,
              stdin: socket,
              ended,
              close: () => this.#control.post({ type: 'close-channel', ...address }),
              signal: () => this.#control.post({ type: 'kill-channel', ...address }),
            })
          case 'refused':
            end = unknownEnd
            return reject(toError(event.error))
          case 'ended':
            end = event.end
            this.#lost ??= event.lost
            return socket.destroy()
          default:
            return streams[event.type].push(event.data) || socket.pause()
        }
      })
    })
  }

  lostReason(): string | undefined {
    return this.#lost
  }

  /** Prevents new channels. Open channels still deliver their output. */
  markLost(reason: string): void {
    this.#lost ??= reason
  }

  /** Closes all channels immediately. */
  abandon(reason: string): void {
    this.markLost(reason)
    for (const socket of this.#sockets) socket.destroy()
  }

  close(): Promise<void> {
    return this.#release(false)
  }

  leave(): Promise<void> {
    return this.#release(true)
  }

  async #release(keeps: boolean): Promise<void> {
    await this.#control.request({ type: 'release', lease: this.lease, keeps }).catch(() => undefined)
    this.abandon('the connection was closed')
  }
}

const unknownEnd: ChannelEnd = { code: null, signal: null }
