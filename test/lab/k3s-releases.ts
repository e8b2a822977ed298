import { existsSync, mkdirSync, readdirSync, rmSync, statSync, symlinkSync, unlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { LabError } from './errors.js'

/** Real k3s releases, oldest first. `folder` has one subdirectory per release; if it is unset, tsplay downloads them. */
export interface K3sReleases {
  versions: string[]
  folder?: string | undefined
}

const VERSION = /^v\d+\.\d+\.\d+(-[\w.]+)?\+k3s\d+$/

/** Sorts versions in ascending order, in place. */
export const oldestFirst = (versions: string[]): string[] =>
  versions.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))

/** Parses `--k3s`: a version or a directory of releases. @throws LabError if it is neither. */
export const parseK3s = (wanted: string): K3sReleases => {
  if (VERSION.test(wanted)) return { versions: [wanted] }
  const folder = resolve(wanted)
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new LabError(`--k3s takes a folder of releases, or a version such as v1.34.8+k3s1: not ${wanted}`)
  const versions = readdirSync(folder).filter(
    (name) => VERSION.test(name) && existsSync(join(folder, name, 'k3s')),
  )
  if (versions.length > 0) return { versions: oldestFirst(versions), folder }
  throw new LabError(`no k3s release in ${folder}: it needs a folder for each, as in v1.34.8+k3s1/k3s`)
}

/**
 * Symlinks real releases into the stand-ins' directory, so that `<lab>/k3s/VERSION` works for both. Removes old symlinks
 * first, because a stand-in of the same version would be written through them.
 */
export const linkReleases = (k3s: K3sReleases | undefined, targetDir: string): void => {
  mkdirSync(targetDir, { recursive: true })
  for (const entry of readdirSync(targetDir, { withFileTypes: true }))
    if (entry.isSymbolicLink()) unlinkSync(join(targetDir, entry.name))
  if (k3s?.folder === undefined) return
  for (const version of k3s.versions) {
    rmSync(join(targetDir, version), { recursive: true, force: true })
    symlinkSync(join(k3s.folder, version), join(targetDir, version))
  }
}
