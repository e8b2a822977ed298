import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { diskFiles } from '../syntax/files.js'
import { digestOfFiles } from './digest.js'
import { type CodeFile, findRoleCode, kinds, rolesIn } from './find.js'

/** The code of the shipped roles in a stable order, and the hash of its source. */
export function findShippedCode(folder: string): {
  readonly found: readonly CodeFile[]
  readonly digest: string
} {
  const files = diskFiles()
  const roles = rolesIn(folder, files).sort()
  const found = roles.flatMap((role) => findRoleCode(folder, role, files))
  return { found: found.sort((a, b) => (a.path < b.path ? -1 : 1)), digest: digestOf(folder, roles) }
}

/** Leaves out the copies of shipped roles whose code is unchanged: compiling them would give the shipped code. */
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

/** A hash of the names and contents of the files in the code directories of these roles. */
function digestOf(folder: string, roles: readonly string[]): string {
  const directories = roles.flatMap((role) => [...kinds, 'lib'].map((dir) => `${role}/${dir}`))
  return digestOfFiles(folder, directories, /\.(?:ts|js|mjs|json)$/)
}
