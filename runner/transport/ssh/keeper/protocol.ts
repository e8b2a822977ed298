import type { Readable, Writable } from 'node:stream'
import { deserialize, serialize } from 'node:v8'
import type { ChannelEnd } from '../../session/channel.js'
import { ConnectError } from '../../transport.js'
import type { Route } from '../route.js'

// A run has one control socket to the keeper, plus one socket per SSH channel, so that a slow channel does not block others.

export interface LeaseRequest {
  readonly route: Route
  /** An idle connection is reused only if it has the same fingerprint. */
  readonly fingerprint: string
  readonly idleMs: number
}

/** Requests on the control socket. Each gets a reply. */
export type Request =
  | { readonly type: 'ping' }
  | ({ readonly type: 'lease'; readonly lease: string } & LeaseRequest)
  | { readonly type: 'release'; readonly lease: string; readonly keeps: boolean }
  | { readonly type: 'close-channel' | 'kill-channel'; readonly lease: string; readonly channel: number }
  | { readonly type: 'close-kept'; readonly host: string | undefined }
  | { readonly type: 'answer'; readonly question: number; readonly text?: string; readonly error?: Failure }

/** Messages from the keeper on the control socket. */
export type Notice =
  | { readonly type: 'reply'; readonly id: number; readonly value?: unknown; readonly error?: Failure }
  | { readonly type: 'lost'; readonly lease: string; readonly reason: string }
  | { readonly type: 'warning'; readonly text: string }
  | { readonly type: 'question'; readonly question: number; readonly text: string }

/** The first message on a channel's socket. After `started`, the run sends raw stdin. */
export interface Exec {
  readonly type: 'exec'
  readonly lease: string
  readonly channel: number
  readonly command: string
}

/** Messages from the keeper on a channel's socket. */
export type ChannelEvent =
  | { readonly type: 'started' }
  | { readonly type: 'refused'; readonly error: Failure }
  | { readonly type: 'stdout' | 'stderr'; readonly data: Buffer }
  | { readonly type: 'ended'; readonly end: ChannelEnd; readonly lost: string | undefined }

export type Failure = Pick<ConnectError, 'code' | 'message' | 'hint' | 'newKey'>

export function toFailure(error: unknown): Failure {
  if (error instanceof ConnectError)
    return { code: error.code, message: error.message, hint: error.hint, newKey: error.newKey }
  return { code: 'closed', message: error instanceof Error ? error.message : String(error) }
}

export const toError = ({ code, message, hint, newKey }: Failure): ConnectError =>
  new ConnectError(code, message, hint, newKey)

const headerBytes = 4

/** Writes a length-prefixed message. @returns false if the sender should wait for `drain` */
export function send<T>(socket: Writable, message: T): boolean {
  if (!socket.writable) return true
  const body = serialize(message)
  const header = Buffer.allocUnsafe(headerBytes)
  header.writeUInt32BE(body.length)
  return socket.write(Buffer.concat([header, body]))
}

/** Calls `handle` with each message. @returns an unsubscribe function */
export function receive<T>(socket: Readable, handle: (message: T) => void): () => void {
  let pending: Buffer = Buffer.alloc(0)
  const read = (chunk: Buffer): void => {
    pending = pending.length === 0 ? chunk : Buffer.concat([pending, chunk])
    while (pending.length >= headerBytes) {
      const end = headerBytes + pending.readUInt32BE()
      if (pending.length < end) return
      const body = pending.subarray(headerBytes, end)
      pending = pending.subarray(end)
      handle(deserialize(body))
    }
  }
  socket.on('data', read)
  return () => socket.removeListener('data', read)
}
