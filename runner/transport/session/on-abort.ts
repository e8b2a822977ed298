const listeners = new WeakMap<AbortSignal, Set<() => void>>()

/**
 * Calls `callback` once when the signal aborts, and returns an unsubscribe function. Duplicate callbacks are merged.
 * All scripts of a run share one signal, and EventTarget scans all listeners on each add and remove, so only one real
 * listener is registered per signal.
 */
export function onAbort(signal: AbortSignal, callback: () => void): () => void {
  let waiting = listeners.get(signal)
  if (!waiting) {
    const all = new Set<() => void>()
    waiting = all
    listeners.set(signal, all)
    const abort = (): void => {
      for (const each of [...all]) each()
    }
    signal.addEventListener('abort', abort, { once: true })
  }
  const set = waiting.add(callback)
  return () => set.delete(callback)
}
