/** Deduplicates concurrent calls: callers with the same key share one call of `work`. Results are not cached. */
export function sharedCalls<T>(): (key: string, work: () => Promise<T>) => Promise<T> {
  const running = new Map<string, Promise<T>>()
  return (key, work) => running.getOrInsertComputed(key, () => work().finally(() => running.delete(key)))
}
