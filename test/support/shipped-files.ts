import { resolve } from 'node:path'
import { diskFiles, type Files } from '../../runner/syntax/files.js'

/** Returns a `Files` that caches file system queries. Use it only for files that do not change. */
export function cachedFiles(): Files {
  const files = diskFiles()
  return {
    ...files,
    list: memoize(files.list),
    isFile: memoize(files.isFile),
    isDirectory: memoize(files.isDirectory),
  }
}

export function memoize<T>(compute: (path: string) => T): (path: string) => T {
  const cache = new Map<string, T>()
  return (path) => {
    if (!cache.has(path)) cache.set(path, compute(path))
    return cache.get(path) as T
  }
}

/** The shipped roles and playbooks, read and parsed once per worker. Loading them would otherwise dominate many tests. */
const shipped = cachedFiles()
const shippedFolders = ['roles', 'playbooks'].map((name) => `${resolve(import.meta.dirname, '../..', name)}/`)

/** Returns the `Files` for one run. Shipped files come from the shared cache, and all others are read from disk. */
export function filesOfRun(): Files {
  const files = diskFiles()
  const filesFor = (path: string): Files =>
    shippedFolders.some((folder) => path.startsWith(folder)) ? shipped : files
  return {
    ...files,
    read: (path) => filesFor(path).read(path),
    list: (path) => filesFor(path).list(path),
    isFile: (path) => filesFor(path).isFile(path),
    isDirectory: (path) => filesFor(path).isDirectory(path),
  }
}
