import { ConnectError } from './transport.js'

/**
 * Waits for a resource to open, unless the signal aborts first. A resource that opens after the abort is closed
 * immediately, so that it does not leak.
 * @throws ConnectError 'closed' once the signal is aborted
 */
export function abortable<T>(
  opening: Promise<T>,
  signal: AbortSignal | undefined,
  close: (opened: T) => unknown,
): Promise<T> {
  if (!signal) return opening
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      reject(new ConnectError('closed', 'connecting was interrupted'))
      opening.then(close, () => undefined)
    }
    if (signal.aborted) return abort()
    signal.addEventListener('abort', abort, { once: true })
    opening.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort))
  })
}
