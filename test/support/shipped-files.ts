import { resolve } from 'node:path'
import { diskFiles, type Files } from '../../runner/syntax/files.js'

/** Returns a `Files` that caches file system queries. Use it only for files that do not change. */
export function unchangingFiles(): Files {
  const files = diskFiles()
  return {
    ...files,
    list: once(files.list),
    isFile: once(files.isFile),
    isDirectory: once(files.isDirectory),
  }
}

function once<T>(ask: (path: string) => T): (path: string) => T {
  const answers = new Map<string, T>()
  return (path) => {
    if (!answers.has(path)) answers.set(path, ask(path))
    return answers.get(path) as T
  }
}

/** The shipped roles and playbooks, read and parsed once per worker. Loading them would otherwise dominate many tests. */
const shipped = unchangingFiles()
const shippedFolders = ['roles', 'playbooks'].map((name) => `${resolve(import.meta.dirname, '../..', name)}/`)

/** Returns the `Files` for one run. Shipped files come from the shared cache, and all others are read from disk. */
export function filesOfRun(): Files {
  const files = diskFiles()
  const of = (path: string): Files =>
    shippedFolders.some((folder) => path.startsWith(folder)) ? shipped : files
  return {
    ...files,
    read: (path) => of(path).read(path),
    list: (path) => of(path).list(path),
    isFile: (path) => of(path).isFile(path),
    isDirectory: (path) => of(path).isDirectory(path),
  }
}
