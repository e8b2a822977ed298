import { createHash } from 'node:crypto'
import { chmodSync, mkdirSync, readdirSync, statSync, symlinkSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { notSentErrorCode, type Restriction } from '../../disk.js'
import { RefusedValueError } from '../../expression/compiled.js'
import { isBelow, type ProjectFile } from './bundle.js'

/** Describes which of the controller's files were not sent to the pods. */
export interface Coverage {
  /** Digests of the unsent names in each incomplete directory, or null if the names are unknown. */
  readonly unsent: Readonly<Record<string, readonly string[] | null>>
  /** The paths given with `--send`. */
  readonly named: readonly string[]
  /** The volumes added by `--job-patch`, which replace the controller's directories. */
  readonly mounted: readonly string[]
}

const maxNames = 5000

const digestOf = (name: string): string => createHash('sha256').update(name).digest('base64').slice(0, 8)

/** Returns the sent paths and their ancestors, plus /tmp, where a pod keeps its temporary files. */
function knownPaths(files: readonly ProjectFile[]): Set<string> {
  const paths = new Set(['/tmp', ...files.map(({ path }) => path)])
  for (const path of paths) paths.add(dirname(path))
  return paths
}

function namesIn(dir: string): string[] | null {
  try {
    return readdirSync(dir)
  } catch {
    return null
  }
}

export function unsentNames(files: readonly ProjectFile[]): Coverage['unsent'] {
  const known = knownPaths(files)
  const regularFiles = new Set(files.filter(({ content }) => content).map(({ path }) => path))
  const entries = [...known]
    .filter((path) => !regularFiles.has(path))
    .map((dir) => [dir, namesIn(dir)?.filter((name) => !known.has(join(dir, name)))] as const)
    .filter(([, names]) => names?.length !== 0)
  return Object.fromEntries(
    entries.map(([dir, names]) => [dir, names && names.length <= maxNames ? names.map(digestOf) : null]),
  )
}

function refuse(message: string, path: string): never {
  const error = new RefusedValueError(`${message}: add --send ${path}`)
  throw Object.assign(error, { code: notSentErrorCode })
}

/**
 * Creates stand-ins so that `stat` matches the controller. In a pod, symlinks are copies and volume modes cannot be set.
 * @param scratch an empty directory
 */
function createPlaceholders(files: readonly ProjectFile[], scratch: string) {
  const [links, directories] = [new Map<string, string>(), new Map<string, string>()]
  for (const [at, { path, link, content, mode }] of files.entries()) {
    if (link !== undefined) {
      links.set(path, join(scratch, `link-${at}`))
      symlinkSync(link, links.get(path)!)
    }
    if (content || (statSync(path).mode & 0o7777) === mode) continue
    directories.set(path, join(scratch, `directory-${at}`))
    mkdirSync(directories.get(path)!)
    chmodSync(directories.get(path)!, mode)
  }
  return { links, directories }
}

/**
 * Rejects every file access that would have a different result in the pod than on the controller.
 * @param installDir the tsplay installation directory in the pod
 */
export function createRestriction(
  files: readonly ProjectFile[],
  coverage: Coverage,
  installDir: string,
  scratch: string,
): Restriction {
  const { unsent, named, mounted } = coverage
  const known = knownPaths(files)
  const { links, directories } = createPlaceholders(files, scratch)
  return (given, use) => {
    const path = resolve(given)
    if ([installDir, ...mounted].some((dir) => isBelow(path, dir))) return given
    if (use === 'write') refuse(`a pod cannot write ${path}. Create it first`, path)
    if (use === 'program' && !named.some((dir) => isBelow(path, dir)))
      refuse(`a program could read any file in ${path}, and the pods have only some`, path)
    if (known.has(path)) {
      if (use === 'list' && path in unsent)
        refuse(`the pods have only a part of ${path} (a .git in it needs its own --send)`, path)
      const placeholder = use === 'link' ? (links.get(path) ?? directories.get(path)) : directories.get(path)
      return use === 'link' || use === 'status' ? (placeholder ?? given) : given
    }
    let firstUnknownPath = path
    while (!known.has(dirname(firstUnknownPath))) firstUnknownPath = dirname(firstUnknownPath)
    const names = unsent[dirname(firstUnknownPath)]
    if (names === null || names?.includes(digestOf(basename(firstUnknownPath))))
      refuse(
        `${firstUnknownPath} was not sent to the pods`,
        firstUnknownPath === path ? path : `${path}, or a directory above it`,
      )
    return given
  }
}
