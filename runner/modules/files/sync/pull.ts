import { chmod, mkdir, rm, symlink, utimes } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { deletion } from '../../../changes.js'
import { lstat, readdir, readlink } from '../../../disk.js'
import { makeDirectory } from '../../../secrets/make-directory.js'
import {
  type ApplyHost,
  type Change,
  ModuleFailure,
  type ProbeHost,
  type ResultFields,
} from '../../kit/module.js'
import { shellScript, yesNo } from '../../kit/script.js'
import { fetchFile, makeSafeDirectory, sumOf } from '../lib/bring.js'
import { expandHome, findPath } from '../lib/fragments.js'
import { isExcluded } from './exclude.js'
import { normalizeEntryPath, pairs, type RemoteEntry, readStat, readSum, sections } from './plan.js'

const script = shellScript(
  'probe-pull',
  'probe',
  ['src', 'hash', 'follow'],
  `${expandHome}${findPath}fs_expand "$src"
fs_find "$fs_path" || { echo absent; exit 0; }
src=$fs_path
if [ "$follow" = yes ]; then set -- -L; else set --; fi
if [ -d "$src" ]; then
  echo directory
  CDPATH='' cd -- "$src" || exit 1
  odd=$(find "$@" . -name '*
*') || exit 1
  [ -z "$odd" ] || { printf '%s\\n' "a file name with a line break cannot be fetched: $odd" >&2; exit 1; }
  found=$(find "$@" . | sort) || exit 1
else
  echo file
  CDPATH='' cd -- "\${src%/*}/" || exit 1
  found=./\${src##*/}
fi
each() { printf '%s\\n' "$1" | tr '\\n' '\\000'; }
each "$found" | xargs -0 stat "$@" -c '%f %s %Y %n' -- || exit 1
echo
files=$(printf '%s\\n' "$found" | while IFS= read -r entry; do
  if [ -f "$entry" ] && { [ "$follow" = yes ] || [ ! -L "$entry" ]; }; then printf '%s\\n' "$entry"; fi
done)
if [ "$hash" = yes ] && [ -n "$files" ]; then each "$files" | xargs -0 sha256sum -- || exit 1; fi
echo
[ "$follow" != yes ] || exit 0
printf '%s\\n' "$found" | while IFS= read -r entry; do
  if [ -L "$entry" ]; then printf '%s\\n%s\\n' "$entry" "$(readlink -- "$entry")"; fi
done`,
)

interface Entry extends RemoteEntry {
  /** The path relative to the destination directory on the controller. */
  readonly path: string
  /** The path on the host. */
  readonly source: string
}

export interface PullOptions {
  readonly src: string
  /** The absolute destination on the controller. */
  readonly dest: string
  readonly checksum: boolean
  readonly copy_links: boolean
  readonly delete: boolean
  readonly perms: boolean
  readonly exclude: readonly string[]
}

export interface PullState {
  readonly sourceExists: boolean
  /** The destination directory on the controller. */
  readonly root: string
  /** The entries that differ, with each directory before its content. */
  readonly differing: readonly Entry[]
  /** The paths that exist only on the controller. Listed only with `delete`. */
  readonly remove: readonly string[]
}

/** Lists the source in one round trip and compares it with the directory on the controller. */
export async function queryPullState(host: ProbeHost, options: PullOptions): Promise<PullState> {
  const { src, dest, checksum, exclude } = options
  const values = { src, hash: yesNo(checksum), follow: yesNo(options.copy_links) }
  const [kind, ...lines] = (await host.query(script(values))).stdout.toString('utf8').split('\n')
  if (kind === 'absent') return { sourceExists: false, root: dest, differing: [], remove: [] }
  const [stats = [], sums = [], links = []] = sections(lines)
  const shaOf = new Map(sums.map(readSum))
  const targetOf = new Map(pairs(links).map(([path, target]) => [normalizeEntryPath(path), target]))
  const found = stats.map(readStat).map((one): Entry => {
    const source = `${src.replace(/\/+$/, '')}/${one.path}`
    return { ...one, source, sha256: shaOf.get(one.path), target: targetOf.get(one.path) }
  })
  const unsafeEntry = found.find(({ path }) => path.startsWith('/') || path.split('/').includes('..'))
  if (unsafeEntry) throw new ModuleFailure(`the host named a file outside of ${src}: ${unsafeEntry.path}`)
  if (kind === 'file') return singleFileState(options, found[0]!)
  const contentsOnly = src.endsWith('/')
  const root = contentsOnly ? dest : join(dest, basename(src))
  const entries = found.filter(
    ({ path, kind }) => path !== '' && !isExcluded(path, kind === 'directory', exclude),
  )
  const differing: Entry[] = []
  for (const entry of entries)
    if (await differs(join(root, entry.path), entry, options)) differing.push(entry)
  const remove = options.delete
    ? await extraneousPaths(root, new Set(entries.map(({ path }) => path)), exclude)
    : []
  const isNew = (await tryLstat(root)) === undefined
  const top: Entry[] = isNew
    ? [{ path: '', source: src, kind: 'directory', mode: '0755', size: 0, mtime: 0 }]
    : []
  return { sourceExists: true, root, differing: [...top, ...differing], remove }
}

/** Handles a single file. It goes into `dest` if that is a directory or ends in a slash; otherwise `dest` is its new name. */
async function singleFileState(options: PullOptions, entry: Entry): Promise<PullState> {
  const { src, dest } = options
  const isFolder = dest.endsWith('/') || (await tryLstat(dest))?.isDirectory()
  const target = isFolder ? join(dest, basename(src)) : dest
  const isDifferent = await differs(target, entry, options)
  return {
    sourceExists: true,
    root: dirname(target),
    differing: isDifferent ? [{ ...entry, source: src, path: basename(target) }] : [],
    remove: [],
  }
}

const tryLstat = (path: string) => lstat(path).catch(() => undefined)

async function differs(target: string, entry: Entry, { checksum, perms }: PullOptions): Promise<boolean> {
  const current = await tryLstat(target)
  if (current === undefined) return true
  if (entry.kind === 'link') return !current.isSymbolicLink() || (await readlink(target)) !== entry.target
  if (perms && (current.mode & 0o7777) !== Number.parseInt(entry.mode, 8)) return true
  if (entry.kind === 'directory') return !current.isDirectory()
  if (!current.isFile() || current.size !== entry.size) return true
  return checksum
    ? (await sumOf(target)) !== entry.sha256
    : Math.floor(current.mtimeMs / 1000) !== entry.mtime
}

/** Returns the topmost paths in the local directory that do not exist on the host. */
async function extraneousPaths(
  root: string,
  wanted: ReadonlySet<string>,
  exclude: readonly string[],
): Promise<string[]> {
  const walk = async (parent: string): Promise<string[]> => {
    const entries = await readdir(join(root, parent), { withFileTypes: true }).catch(() => [])
    const toRemove: string[] = []
    for (const one of entries) {
      const path = join(parent, one.name)
      if (isExcluded(path, one.isDirectory(), exclude)) continue
      if (one.isDirectory()) toRemove.push(...(await walk(path)))
      else if (!wanted.has(path)) toRemove.push(path)
    }
    // Keep a directory that contains an excluded file.
    const removed = new Set(toRemove)
    return parent !== '' &&
      !wanted.has(parent) &&
      entries.every(({ name }) => removed.has(join(parent, name)))
      ? [parent]
      : toRemove
  }
  return (await walk('')).sort()
}

export function planPull({ src, dest }: PullOptions, state: PullState): Change<PullState> | undefined {
  const { sourceExists, root, differing, remove } = state
  if (!sourceExists) return { summary: [`fetch ${src} to ${dest}`], requires: [`file:${src}`], data: state }
  const specialFile = differing.find(({ kind }) => kind === 'other')
  if (specialFile)
    throw new ModuleFailure(
      `${src}${specialFile.path} is not a file, directory or link`,
      {},
      'exclude leaves it out',
    )
  if (differing.length + remove.length === 0) return undefined
  return {
    summary: [
      ...differing.map(({ path, kind }) => `fetch ${join(root, path)}${kind === 'directory' ? '/' : ''}`),
      ...remove.map((path) => deletion(`${join(root, path)} on the controller`)),
    ],
    data: state,
  }
}

export async function applyPull(
  host: ApplyHost,
  { src, perms }: PullOptions,
  state: PullState,
): Promise<ResultFields> {
  const { sourceExists, root, differing, remove } = state
  if (!sourceExists) throw new ModuleFailure(`${src} does not exist on the host`)
  for (const path of remove) await rm(join(root, path), { recursive: true, force: true })
  makeDirectory(root, 0o777)
  for (const entry of differing) {
    const target = join(root, entry.path)
    // Do not let a symlink received from the host redirect writes outside the destination.
    await makeSafeDirectory(root, target)
    const current = await tryLstat(target)
    if (entry.kind === 'directory') {
      if (current && !current.isDirectory()) await rm(target)
      if (!current?.isDirectory()) await mkdir(target)
    } else if (entry.kind === 'link') {
      if (current) await rm(target, { recursive: true })
      await symlink(entry.target!, target)
    } else {
      if (current?.isDirectory()) throw new ModuleFailure(`${target} on the controller is a directory`)
      await fetchFile(host, entry.source, { target, root, sha256: entry.sha256, size: entry.size })
      await utimes(target, entry.mtime, entry.mtime)
    }
    if (entry.kind === 'file')
      await chmod(target, perms || !current ? Number.parseInt(entry.mode, 8) : current.mode & 0o7777)
  }
  // Set directory modes last, because they may remove write permission.
  if (perms)
    for (const { path, kind, mode } of [...differing].reverse())
      if (kind === 'directory' && path !== '') await chmod(join(root, path), Number.parseInt(mode, 8))
  return { fetched: differing.filter(({ kind }) => kind === 'file').length, removed: remove }
}
