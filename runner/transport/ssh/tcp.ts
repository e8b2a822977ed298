import { connect, type Socket, type TcpNetConnectOpts } from 'node:net'
import { ConnectError } from '../transport.js'
import { connectError, type RawError } from './errors.js'
import type { Settings } from './settings.js'

/** How long one of a name's addresses may take. Node.js gives it up after 250 ms, which is less than a slow link needs. */
export const addressTimeoutMs = 3500

/** Sends consecutive writes with one system call. ssh2 writes the length, the data and the tag of each packet separately. */
function combineWrites(socket: Socket): Socket {
  const { write } = socket
  socket.write = (...args: unknown[]): boolean => {
    if (socket.writableCorked === 0) {
      socket.cork()
      queueMicrotask(() => socket.uncork())
    }
    return Reflect.apply(write, socket, args)
  }
  return socket
}

/**
 * Opens a socket with TCP_NODELAY, which ssh2 never sets. Without it, Nagle's algorithm and delayed ACKs add 40 ms.
 * @throws ConnectError
 */
export function openTcp(settings: Settings, timeoutMs: number, signal?: AbortSignal): Promise<Socket> {
  const { address, port, family, bindAddress } = settings
  const autoSelectFamilyAttemptTimeout = Math.ceil(Math.min(addressTimeoutMs, Math.max(timeoutMs / 2, 10)))
  return new Promise((resolve, reject) => {
    const options: TcpNetConnectOpts = {
      host: address,
      port,
      noDelay: true,
      family,
      autoSelectFamilyAttemptTimeout,
    }
    const socket = connect(bindAddress === undefined ? options : { ...options, localAddress: bindAddress })
    const settle = (error?: RawError): void => {
      clearTimeout(timer)
      signal?.removeEventListener('abort', interrupt)
      socket.removeListener('error', settle)
      if (error) {
        socket.on('error', () => {})
        socket.destroy()
        reject(connectError(settings, error))
      } else resolve(combineWrites(socket))
    }
    const interrupt = (): void => settle(new ConnectError('closed', 'connecting was interrupted'))
    const timeout = Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' })
    const timer = setTimeout(() => settle(timeout), Math.max(timeoutMs, 1))
    if (signal?.aborted) return interrupt()
    signal?.addEventListener('abort', interrupt, { once: true })
    socket.once('connect', () => settle())
    socket.once('error', settle)
  })
}
