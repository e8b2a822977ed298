import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { diskFiles } from '../syntax/files.js'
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
  const hash = createHash('sha256')
  const addDirectory = (dir: string): void => {
    const entries = readdirSync(`${folder}/${dir}`, { withFileTypes: true })
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = `${dir}/${entry.name}`
      if (entry.isDirectory()) addDirectory(path)
      else if (/^[^.].*\.(?:ts|js|mjs|json)$/.test(entry.name))
        hash.update(`${path}\0`).update(readFileSync(`${folder}/${path}`))
    }
  }
  for (const role of roles)
    for (const dir of [...kinds, 'lib'])
      if (existsSync(`${folder}/${role}/${dir}`)) addDirectory(`${role}/${dir}`)
  return hash.digest('hex')
}
