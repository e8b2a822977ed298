import { hash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { inputListeners } from '../../disk.js'
import type { Files } from '../../syntax/files.js'

/** A file system wrapper that reports each accessed file once `watch` has been called. */
export interface WatchedFiles {
  readonly files: Files
  /** @returns a function that stops watching */
  watch(listener: (path: string) => void): () => void
}

/** Paths whose content differs in each run. */
const volatilePath = /^\/(?:proc\/|sys\/|dev\/(?:fd\/|stdin$))/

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
      const report = (path: string): void => {
        if (!known.has(path) && !volatilePath.test(path)) listener(path)
        known.add(path)
      }
      onAccess = report
      inputListeners.add(report)
      return () => void inputListeners.delete(report)
    },
  }
}

/** Files up to this size in bytes are compared by content, larger ones by size and modification time. */
const maxComparedBytes = 1024 * 1024

/** Returns a stamp that changes when the file is edited, or when the directory gains or loses an entry. */
export function stampOf(path: string): string {
  try {
    const found = statSync(path)
    if (found.isDirectory()) return digest(readdirSync(path).sort().join('/'))
    // Reading a pipe would take its content from the task.
    if (!found.isFile()) return 'special'
    return found.size > maxComparedBytes ? `${found.size} ${found.mtimeMs}` : digest(readFileSync(path))
  } catch {
    return unreadableStamp
  }
}

const unreadableStamp = '-1 0'

const digest = (content: string | Buffer): string => hash('sha256', content).slice(0, 20)
