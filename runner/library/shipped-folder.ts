import { dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Files } from '../syntax/files.js'

/** Returns the directory of the shipped roles or playbooks. It is next to `runner/` in the source tree and in the package. */
export function shippedFolder(name: 'roles' | 'playbooks', files: Files): string {
  let dir = dirname(fileURLToPath(import.meta.url))
  while (!files.isDirectory(resolve(dir, name)) || !files.isFile(resolve(dir, 'package.json'))) {
    if (dirname(dir) === dir) return resolve(name)
    dir = dirname(dir)
  }
  return resolve(dir, name)
}
