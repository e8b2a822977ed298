import { existsSync } from 'node:fs'

/** Files that affect the reported state of other files, through owner names and SELinux contexts. */
const ownershipFiles = /\/(?:passwd|group|nsswitch\.conf|selinux)(?:\/|$)/

/**
 * Returns the lowercased base names of the paths. Files with different base names are distinct even if their directories
 * are symlinked. The names are lowercased because some file systems are case-insensitive.
 */
export const namesOf = (paths: readonly string[]): readonly string[] =>
  paths.map((path) => path.slice(path.lastIndexOf('/') + 1).toLowerCase())

/** Returns the names of the files that a task wrote, or undefined if the writes may affect more than those files. */
export function writtenNames(paths: readonly string[] | undefined): readonly string[] | undefined {
  // A path that also exists on the controller may be the same file, which the templates of later tasks may read.
  return paths?.some((path) => ownershipFiles.test(path) || existsSync(path))
    ? undefined
    : paths && namesOf(paths)
}
