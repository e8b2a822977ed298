import { existsSync, mkdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'

const isDirectory = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false

/**
 * Creates a directory and its parents, by default accessible only to the owner. Node's `recursive` option is not used, because
 * it loops forever if mkdir fails with ENOENT, as it does under /proc.
 * @throws Error if a directory cannot be created
 */
export function makeDirectory(path: string, mode = 0o700): void {
  if (isDirectory(path)) return
  const parent = dirname(path)
  if (!existsSync(parent)) makeDirectory(parent, mode)
  try {
    mkdirSync(path, { mode })
  } catch (error) {
    // Another process may have created it in the meantime.
    if (!isDirectory(path)) throw error
  }
}
