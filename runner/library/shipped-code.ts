import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { diskFiles } from '../syntax/files.js'
import { digestOfFiles } from './digest.js'
import { type CodeFile, findRoleCode, kinds, sharedCode, shippedRolesIn } from './find.js'

/** Returns the code files of the shipped roles in a stable order, and the hash of their source. */
export function findShippedCode(folder: string): {
  readonly found: readonly CodeFile[]
  readonly digest: string
} {
  const files = diskFiles()
  const roles = shippedRolesIn(folder, files)
  const found = roles.flatMap((role) => findRoleCode(folder, role, files))
  return {
    found: found.sort((a, b) => (a.path < b.path ? -1 : 1)),
    digest: digestOf(folder, roles, [sharedCode]),
  }
}

/** Filters out unmodified copies of shipped roles, since compiling them would only reproduce the shipped code. */
export function withoutUnchanged(found: readonly CodeFile[], shipped: string): readonly CodeFile[] {
  const folders = new Map(
    found.flatMap(({ role, path }) => (role ? [[role, dirname(dirname(dirname(path)))]] : [])),
  )
  const unchanged = [...folders].filter(
    ([role, folder]) =>
      existsSync(`${shipped}/${role}`) && digestOf(folder, [role]) === digestOf(shipped, [role]),
  )
  return found.filter((file) => !unchanged.some(([role]) => role === file.role))
}

/** Hashes the names and contents of the files in the code directories of these roles, and in other directories. */
function digestOf(folder: string, roles: readonly string[], others: readonly string[] = []): string {
  const directories = roles.flatMap((role) => [...kinds, 'lib'].map((dir) => `${role}/${dir}`))
  return digestOfFiles(folder, [...directories, ...others], /\.(?:ts|js|mjs|json)$/)
}
