import { isDeepStrictEqual } from 'node:util'
import type { Files } from './files.js'

interface CacheEntry<T> {
  readonly value: T
  /** One check per file access, which returns whether its result is still the same. */
  readonly checks: ReadonlyMap<string, () => boolean>
}

/** Caches values derived from files until one of those files changes, since a task may write a file that a later one reads. */
export function fileMemo<T>(files: Files): (key: string, make: (files: Files) => T) => T {
  const known = new Map<string, CacheEntry<T>>()
  return (key, make) => {
    const found = known.get(key)
    if (found && [...found.checks.values()].every((isSame) => isSame())) return found.value
    const checks = new Map<string, () => boolean>()
    let isComputed = false
    const tracked =
      <K extends 'read' | 'list' | 'isFile' | 'isDirectory'>(kind: K) =>
      (path: string): ReturnType<Files[K]> => {
        const access = files[kind] as (path: string) => ReturnType<Files[K]>
        const seen = access(path)
        if (!isComputed) checks.set(`${kind} ${path}`, () => isDeepStrictEqual(access(path), seen))
        return seen
      }
    const value = make({
      ...files,
      read: tracked('read'),
      list: tracked('list'),
      isFile: tracked('isFile'),
      isDirectory: tracked('isDirectory'),
    })
    isComputed = true
    known.set(key, { value, checks })
    return value
  }
}
