import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { restrictDisk, unrestricted } from '../../disk.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { diskFiles, type Files } from '../../syntax/files.js'
import type { ProjectFile } from './bundle.js'
import { createRestriction } from './coverage.js'
import type { PodRequest } from './request.js'

/**
 * Restricts this process's file access to the files that were sent. The returned `files` are unrestricted until `loaded` is
 * called, because the controller loaded the same plan and sent every file that it read.
 */
export function openPodDisk(
  request: Pick<PodRequest, 'coverage' | 'inventories'>,
  sent: readonly ProjectFile[],
  scratch = mkdtempSync(join(tmpdir(), 'stand-ins-')),
): { readonly files: Files; loaded(): void } {
  const disk = diskFiles()
  restrictDisk(createRestriction(sent, request.coverage, dirname(shippedFolder('roles', disk)), scratch))
  const inventoryOutputs = new Map(Object.entries(request.inventories))
  let isLoading = true
  const unrestrictedWhileLoading =
    <T>(access: (path: string) => T) =>
    (path: string): T =>
      isLoading ? unrestricted(() => access(path)) : access(path)
  // Also list the dynamic inventories, for which only the output was sent.
  const list = (dir: string) => {
    const entries = disk.list(dir)
    const added = [...inventoryOutputs.keys()]
      .filter((path) => isLoading && dirname(path) === resolve(dir) && !disk.isFile(path))
      .map((path) => ({ name: basename(path), isDirectory: false }))
    return entries && [...entries, ...added]
  }
  const files: Files = {
    ...disk,
    inventoryAnswers: inventoryOutputs,
    read: unrestrictedWhileLoading(disk.read),
    list: unrestrictedWhileLoading(list),
    isFile: unrestrictedWhileLoading(
      (path) => (isLoading && inventoryOutputs.has(resolve(path))) || disk.isFile(path),
    ),
    isDirectory: unrestrictedWhileLoading(disk.isDirectory),
  }
  return {
    files,
    loaded() {
      isLoading = false
    },
  }
}
