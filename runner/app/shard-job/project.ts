import { lstatSync, readFileSync, readlinkSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { usage } from '../../errors.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import type { Plan } from '../../playbook/plays.js'
import { sumBy } from '../../sum.js'
import { diskFiles } from '../../syntax/files.js'
import type { AppOptions } from '../options/options.js'
import { isBelow, type ProjectFile, tooLargeError } from './bundle.js'
import { neededPaths } from './needs.js'
import { looksSecret } from './secret-files.js'

/** The inputs that determine which files a run needs. */
export interface ProjectSources {
  readonly plan: Plan
  readonly options: AppOptions
  readonly cwd: string
  /** The contents of the files that were read for the plan, by path. */
  readonly read: ReadonlyMap<string, string>
  /** The inventories that are sent as resolved hosts and variables instead of as files. */
  readonly resolved: readonly string[]
  /** The non-secret files that SSH needs. */
  readonly login: readonly string[]
}

export interface Project {
  readonly files: ProjectFile[]
  /** Files that are not sent, because they look like secrets and the user did not name them. */
  readonly withheld: readonly string[]
}

const disk = diskFiles()

/** A project above this size cannot fit into a Secret, so it is rejected without being read. */
const maxRawBytes = 256 * 1024 * 1024

/** Returns the absolute paths given with `--send` and `--private-key`. */
export const explicitPaths = ({ send = [], privateKey }: AppOptions, cwd: string): string[] =>
  [...send, ...(privateKey === undefined ? [] : [privateKey])].map((path) =>
    resolve(cwd, path.replace(/^~(?=\/)/, process.env.HOME ?? '~')),
  )

/**
 * Collects the files that the pods need. The current directory is never sent whole, as it may contain keys and passwords.
 * @throws InputError for files that cannot be sent
 */
export function collectProject({ plan, options, cwd, read, resolved, login }: ProjectSources): Project {
  const explicit = explicitPaths(options, cwd)
  const missing = explicit.find((path) => !disk.isFile(path) && !disk.isDirectory(path))
  if (missing !== undefined) throw usage(`${missing} cannot be sent to the pods: there is no such file`)
  const shipped = [shippedFolder('roles', disk), shippedFolder('playbooks', disk)]
  const isProjectPath = (path: string): boolean => !shipped.some((dir) => isBelow(path, dir))
  const isSent = (path: string): boolean => isProjectPath(path) && !resolved.includes(path)
  const expandPaths = (paths: readonly string[]) =>
    [...new Set(paths)].filter(isProjectPath).flatMap(pathsBelow)
  const texts = new Map([...read].map(([path, text]) => [resolve(cwd, path), text]))
  const needs = neededPaths(plan, options, cwd)
  const used = [
    ...texts.keys(),
    ...login.map((path) => resolve(cwd, path)),
    ...resolved.map(dirname),
    ...needs.searched,
  ]
  const requiredPaths = new Set([
    ...expandPaths(explicit),
    ...needs.named.filter(isProjectPath),
    ...used.filter(isSent),
    cwd,
  ])
  requiredPaths.delete('/')
  const found = readAll(
    [...new Set([...requiredPaths, ...expandPaths([...needs.named, ...needs.possible]).filter(isSent)])],
    texts,
  )
  const extraVarsFiles = runtimeVarsFiles(found, expandPaths(needs.varsDirs).filter(isSent), texts)
  const files = [...found, ...readAll(extraVarsFiles, texts)]
  const secrets = new Set(files.filter((file) => !requiredPaths.has(file.path) && looksSecret(file)))
  const withheld = [...secrets].map(({ path }) => path)
  const needed = withheld.find((path) => needs.named.some((dir) => isBelow(path, dir)))
  if (needed !== undefined)
    throw usage(
      `${needed} looks like a secret, and secrets are sent to a cluster only if you name them`,
      `add --send ${needed}, or move the file out of the directory that a task copies`,
    )
  return { files: files.filter((file) => !secrets.has(file)), withheld }
}

/** Returns the `vars/` files that sent files mention, or all of them if a file outside the plan uses `include_vars`. */
function runtimeVarsFiles(
  found: readonly ProjectFile[],
  paths: readonly string[],
  texts: ReadonlyMap<string, string>,
): string[] {
  const sent = new Set(found.map(({ path }) => path))
  const includes = found.some(({ path, content }) => !texts.has(path) && content?.includes('include_vars'))
  const isReferenced = (path: string) =>
    found.some(({ content }) => content?.includes(path.slice(path.lastIndexOf('/vars/') + 1)))
  return paths.filter((path) => !sent.has(path) && (includes || (disk.isFile(path) && isReferenced(path))))
}

/** Lists a file, or a directory and its contents recursively. Follows symlinks. */
function pathsBelow(path: string): string[] {
  if (!disk.isDirectory(path)) return disk.isFile(path) || linkOf(path) !== undefined ? [path] : []
  const entries = (disk.list(path) ?? []).filter(({ name }) => name !== '.git')
  return [path, ...entries.flatMap(({ name }) => pathsBelow(join(path, name)))]
}

const linkOf = (path: string): string | undefined =>
  lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : undefined

/** @param texts the contents of in-memory files, such as the playbook of `tsplay adhoc`, which are sent as regular files */
function readAll(paths: readonly string[], texts: ReadonlyMap<string, string>): ProjectFile[] {
  const stats = paths.map((path) => ({ path, info: statSync(path, { throwIfNoEntry: false }) }))
  const sizes = stats.map(({ path, info }) => ({ path, size: info?.isFile() ? info.size : 0 }))
  const total = sumBy(sizes, ({ size }) => size)
  if (total > maxRawBytes) throw tooLargeError(`${Math.ceil(total / 1024)} KiB`, sizes)
  return stats.map(({ path, info }) => {
    const link = linkOf(path)
    const file = { path, link, mode: (info?.mode ?? 0o644) & 0o7777 }
    if (info?.isDirectory()) return file
    const content = info?.isFile() ? readFile(path) : Buffer.from(texts.get(path) ?? '')
    return {
      ...file,
      content,
      mtimeMs: info?.mtimeMs,
      ...(link !== undefined && !info && { isDangling: true }),
    }
  })
}

function readFile(path: string): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    throw usage(
      `${path} cannot be sent to the pods: it cannot be read (${(error as NodeJS.ErrnoException).code})`,
    )
  }
}

/** For a directory with more files than this, only the count is shown. */
const maxListed = 20

/** Formats the file list that the user sees before the Job starts. */
export function describeProject(
  { files, withheld }: Project,
  resolved: readonly string[],
  cwd: string,
): string {
  const shown = (path: string): string => (isBelow(path, cwd) ? relative(cwd, path) || '.' : path)
  const sent = files.filter(({ content }) => content).map(({ path }) => path)
  const byDir = Map.groupBy(sent.sort(), dirname)
  const lines = [
    ...[...byDir].map(([dir, paths]) =>
      paths.length > maxListed ? `${shown(dir)}/: ${paths.length} files` : paths.map(shown).join(' '),
    ),
    ...resolved.map((path) => `the hosts and variables of ${shown(path)}, without that file`),
    ...withheld.map((path) => `not ${shown(path)}: it looks like a secret, and needs --send`),
  ]
  return ['the Job gets these files:', ...lines].join('\n    ')
}
