import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import type { Files } from '../../syntax/files.js'

/** A file system wrapper that reports each accessed file once `watch` has been called. */
export interface WatchedFiles {
  readonly files: Files
  watch(listener: (path: string) => void): void
}

export function watchFiles(files: Files): WatchedFiles {
  let onAccess: ((path: string) => void) | undefined
  const trackAccess = (path: string, exists: boolean): boolean => {
    if (exists) onAccess?.(path)
    return exists
  }
  return {
    files: {
      ...files,
      read(path) {
        const file = files.read(path)
        trackAccess(path, file !== undefined)
        return file
      },
      isFile: (path) => trackAccess(path, files.isFile(path)),
    },
    watch(listener) {
      const known = new Set<string>()
      onAccess = (path) => {
        if (!known.has(path)) listener(path)
        known.add(path)
      }
    },
  }
}

/** Files up to this size in bytes are compared by content, larger ones by size and modification time. */
const maxComparedBytes = 1024 * 1024

/** Returns a stamp that changes when the file is edited. */
export function stampOf(path: string): string {
  const { size, mtimeMs } = statSync(path, { throwIfNoEntry: false }) ?? { size: -1, mtimeMs: 0 }
  if (size < 0 || size > maxComparedBytes) return `${size} ${mtimeMs}`
  return createHash('sha256').update(readFileSync(path)).digest('hex').slice(0, 20)
}
