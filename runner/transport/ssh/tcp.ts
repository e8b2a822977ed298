import { Socket } from 'node:net'
import { ConnectError } from '../transport.js'
import { connectError, type RawError } from './errors.js'
import type { Settings } from './settings.js'

/** Sends consecutive writes with one system call. ssh2 writes the length, the data and the tag of each packet separately. */
class CorkedSocket extends Socket {
  override write(...args: unknown[]): boolean {
    if (this.writableCorked === 0) {
      this.cork()
      queueMicrotask(() => this.uncork())
    }
    return Reflect.apply(super.write, this, args)
  }
}

/**
 * Opens a socket with TCP_NODELAY, which ssh2 never sets. Without it, Nagle's algorithm and delayed ACKs add 40 ms.
 * @throws ConnectError
 */
export function openTcp(settings: Settings, timeoutMs: number, signal?: AbortSignal): Promise<Socket> {
  const { address, port, family, bindAddress } = settings
  return new Promise((resolve, reject) => {
    const source = bindAddress === undefined ? {} : { localAddress: bindAddress }
    const socket = new CorkedSocket().setNoDelay().connect({ host: address, port, family, ...source })
    const settle = (error?: RawError): void => {
      clearTimeout(timer)
      signal?.removeEventListener('abort', onAbort)
      socket.removeListener('error', settle)
      if (error) {
        socket.on('error', () => {})
        socket.destroy()
        reject(connectError(settings, error))
      } else resolve(socket)
    }
    const onAbort = (): void => settle(new ConnectError('closed', 'connecting was interrupted'))
    const timeout = Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' })
    const timer = setTimeout(() => settle(timeout), Math.max(timeoutMs, 1))
    if (signal?.aborted) return onAbort()
    signal?.addEventListener('abort', onAbort, { once: true })
    socket.once('connect', () => settle())
    socket.once('error', settle)
  })
}
