import { creation, deletion, type Phrase } from '../../../changes.js'
import { inTaskOf } from '../../kit/ansible-task.js'
import { type Change, ModuleFailure, type ProbeHost } from '../../kit/module.js'
import { yesNo } from '../../kit/script.js'
import { umaskOf } from '../lib/attributes.js'
import { isExcluded } from './exclude.js'
import type { OwnerOf } from './owners.js'
import { probeSync } from './scripts.js'
import type { SyncEntry, SyncSource } from './source.js'

/** An existing entry at the destination. */
export interface RemoteEntry {
  readonly kind: 'file' | 'directory' | 'link' | 'other'
  readonly mode: string
  readonly size: number
  readonly mtime: number
  /** `UID:GID`. */
  readonly ids?: string
  readonly sha256?: string | undefined
  readonly target?: string | undefined
}

export interface SyncState {
  /** The destination, with `~` expanded and no trailing slash. */
  readonly root: string
  readonly exists: boolean
  /** The umask for entries that do not get the mode of the source. */
  readonly umask: string
  readonly ownerOf?: OwnerOf | undefined
  readonly found: ReadonlyMap<string, RemoteEntry>
  /** Every path below the synchronized directory. Listed only with `delete`. */
  readonly allPaths: readonly string[]
}

/** The changes, in the order in which they are applied. Paths are relative to the root. */
export interface SyncChanges {
  readonly root: string
  readonly exists: boolean
  readonly umask: string
  readonly clear: readonly string[]
  readonly folders: readonly string[]
  readonly files: readonly Extract<SyncEntry, { kind: 'file' }>[]
  readonly links: readonly Extract<SyncEntry, { kind: 'link' }>[]
  /** Entries of the form `UID:GID PATH`. */
  readonly owners: readonly string[]
  /** Entries of the form `MODE PATH`, deepest first. */
  readonly modes: readonly string[]
  readonly remove: readonly string[]
}

interface SyncOptions {
  readonly dest: string
  readonly checksum: boolean
  readonly delete: boolean
  readonly perms: boolean
  readonly exclude: readonly string[]
}

/** Probes the whole destination directory in one round trip. */
export async function querySyncState(
  host: ProbeHost,
  source: SyncSource,
  options: SyncOptions,
): Promise<SyncState> {
  const { dest, checksum } = options
  const entries = source.entries.map(({ path }) => path).join('\n')
  const values = { dest, prefix: source.prefix, entries, hash: yesNo(checksum), walk: yesNo(options.delete) }
  const { stdout } = await host.query(probeSync(values))
  const [home = '', mask = '', state, ...lines] = stdout.toString('utf8').split('\n')
  const umask = umaskOf(inTaskOf(options, {}), { umask: mask })
  const expanded = dest === '~' || dest.startsWith('~/') ? home + dest.slice(1) : dest
  const root = expanded.replace(/\/+$/, '') || '/'
  if (state === 'absent') return { root, umask, exists: false, found: new Map(), allPaths: [] }
  if (state !== 'there') throw new ModuleFailure(`the host answered ${JSON.stringify(state)}`)
  const [stats = [], sums = [], links = [], allPaths = []] = sections(lines)
  const shaOf = new Map(sums.map(readSum))
  const targetOf = new Map(pairs(links).map(([path, target]) => [normalizeEntryPath(path), target]))
  const found = new Map(
    stats.map((line): [string, RemoteEntry] => {
      const { path, ...rest } = readStat(line)
      return [path, { ...rest, sha256: shaOf.get(path), target: targetOf.get(path) }]
    }),
  )
  return {
    root,
    umask,
    exists: true,
    found,
    allPaths: allPaths.map(normalizeEntryPath).filter((path) => path !== source.prefix && path !== ''),
  }
}

export const normalizeEntryPath = (path: string) => path.replace(/^\.\/?/, '').replace(/\/+$/, '')

/** Splits lines into sections at empty lines. This is unambiguous because no path is empty. */
export function sections(lines: readonly string[]): string[][] {
  const parts: string[][] = [[]]
  for (const line of lines) line === '' ? parts.push([]) : parts.at(-1)!.push(line)
  return parts
}

export const pairs = (lines: readonly string[]) =>
  lines.flatMap((line, at) => (at % 2 === 0 ? [[line, lines[at + 1] ?? ''] as const] : []))

// If a name contains a backslash, GNU sha256sum doubles it and prefixes the line with a backslash.
export function readSum(line: string): [string, string] {
  const isEscaped = line.startsWith('\\')
  const [, sum = '', name = ''] = /^\\?([0-9a-f]{64}) [ *](.*)$/s.exec(line) ?? []
  return [normalizeEntryPath(isEscaped ? name.replaceAll('\\\\', '\\') : name), sum]
}

export function readStat(line: string) {
  const [, raw = '', size = '', mtime = '', ids = '', name = ''] =
    /^([0-9a-f]+) (\d+) (-?\d+),?(\S*) (.*)$/s.exec(line) ?? []
  if (name === '') throw new ModuleFailure(`stat printed ${JSON.stringify(line)}`)
  const bits = Number.parseInt(raw, 16)
  const kind = ({ 4: 'directory', 8: 'file', 10: 'link' } as const)[bits >> 12] ?? 'other'
  const mode = (bits & 0o7777).toString(8).padStart(4, '0')
  return {
    path: normalizeEntryPath(name),
    kind,
    mode,
    ids,
    size: Number(size),
    mtime: Number(mtime),
  } as const
}

/**
 * Plans the transfers, mode changes and removals.
 * @throws ModuleFailure if a directory must replace a file or vice versa, and `delete` is not set
 */
export function planSync(
  source: SyncSource,
  state: SyncState,
  options: SyncOptions,
): Change<SyncChanges> | undefined {
  const { root, umask, ownerOf } = state
  const found = survivingEntries(source, state)
  const differing = source.entries.filter((entry) => differs(entry, found.get(entry.path), options))
  const clear = differing.flatMap((entry) =>
    conflictsToRemove(entry, found.get(entry.path), options.delete, root),
  )
  const files = differing
    .filter((entry) => entry.kind === 'file')
    .map((file) => ({ ...file, mode: modeFor(file, found.get(file.path), options, umask) }))
  const links = differing.filter((entry) => entry.kind === 'link')
  const folders = source.entries.filter(
    (entry) => entry.kind === 'directory' && found.get(entry.path)?.kind !== 'directory',
  )
  const written = new Set(differing)
  const owners = source.entries.filter((entry) => {
    const current = (written.has(entry) ? '0:' : found.get(entry.path)!.ids!).split(':')
    return ownerOf?.(entry)
      .split(':')
      .some((id, at) => id !== '' && id !== current[at])
  })
  // chown clears the setuid and setgid bits of a file.
  const setsIds = new Set(owners.filter(({ kind, mode }) => kind === 'file' && mode >= '2000'))
  const modes = source.entries.filter((entry) => modeDiffers(entry, found.get(entry.path), options))
  const cleared = (path: string) => clear.some((top) => path === top || path.startsWith(`${top}/`))
  const remove = options.delete
    ? extraneousPaths(source, state, options.exclude).filter((path) => !cleared(path))
    : []
  const modeOnly = modes.filter((entry) => !differing.includes(entry) && found.has(entry.path))
  if (state.exists && differing.length + modeOnly.length + owners.length + remove.length === 0)
    return undefined
  const fullPath = (path: string) => (root === '/' ? `/${path}` : `${root}/${path}`)
  const verb = (entry: SyncEntry) => (found.has(entry.path) ? 'change' : 'create')
  const slash = (entry: SyncEntry) => (entry.kind === 'directory' ? '/' : '')
  const modeOf = (entry: SyncEntry) => `mode ${found.get(entry.path)!.mode} → ${entry.mode}`
  return {
    summary: [
      ...(state.exists ? [] : [creation(`${root}/`)]),
      ...differing.map(
        (entry): Phrase => ({ action: verb(entry), subject: `${fullPath(entry.path)}${slash(entry)}` }),
      ),
      ...modeOnly.map((entry) => `${modeOf(entry)} of ${fullPath(entry.path)}`),
      ...owners.flatMap((entry) => (written.has(entry) ? [] : [`owner of ${fullPath(entry.path)}`])),
      ...remove.map((path) => deletion(fullPath(path))),
    ],
    differences: [
      ...differing.map((entry) => ({
        subject: fullPath(entry.path),
        before: describeEntry(found.get(entry.path)),
        after: describeEntry(entry),
      })),
      ...modeOnly.map((entry) => ({
        subject: fullPath(entry.path),
        before: `mode ${found.get(entry.path)!.mode}\n`,
        after: `mode ${entry.mode}\n`,
      })),
      ...remove.map((path) => ({ subject: fullPath(path), before: 'there\n', after: '' })),
    ],
    provides: [`file:${root}`, ...differing.map((entry) => `file:${fullPath(entry.path)}`)],
    data: {
      root,
      exists: state.exists,
      umask,
      owners: owners.map((entry) => `${ownerOf!(entry)} ${entry.path}`),
      clear,
      folders: folders.map(({ path }) => path),
      files,
      links,
      modes: [...modes, ...setsIds]
        .map((entry) => `${modeFor(entry, found.get(entry.path), options, umask)} ${entry.path}`)
        .reverse(),
      remove,
    },
  }
}

function differs(entry: SyncEntry, current: RemoteEntry | undefined, { checksum }: SyncOptions): boolean {
  if (entry.kind !== current?.kind) return true
  if (entry.kind === 'link') return entry.target !== current.target
  if (entry.kind === 'directory') return false
  if (entry.size !== current.size) return true
  return checksum ? entry.sha256 !== current.sha256 : entry.mtime !== current.mtime
}

/** Returns an entry's mode. Without `perms`, existing entries keep theirs, and new ones get the source mode less the umask. */
function modeFor(
  { kind, mode }: SyncEntry,
  current: RemoteEntry | undefined,
  { perms }: SyncOptions,
  umask: string,
): string {
  if (perms) return mode
  if (current?.kind === kind) return current.mode
  return (Number.parseInt(mode, 8) & 0o777 & ~Number.parseInt(umask, 8)).toString(8).padStart(4, '0')
}

/** Returns whether an entry needs a separate chmod. New files do not, because they are sent with their modes. */
function modeDiffers(entry: SyncEntry, current: RemoteEntry | undefined, options: SyncOptions): boolean {
  if (entry.kind === 'link') return false
  if (current?.kind !== entry.kind) return entry.kind === 'directory'
  return options.perms && current.mode !== entry.mode
}

/** Returns the entry's path if it must be removed first. @throws ModuleFailure if removal is not allowed */
function conflictsToRemove(
  entry: SyncEntry,
  current: RemoteEntry | undefined,
  mayRemove: boolean,
  root: string,
): string[] {
  if (current === undefined || (current.kind === 'directory') === (entry.kind === 'directory')) return []
  if (!mayRemove)
    throw new ModuleFailure(
      `${root}/${entry.path} is a ${current.kind} on the host, and a ${entry.kind} here`,
      {},
      'delete: true removes files that are in the way',
    )
  return [entry.path]
}

/** Returns the existing entries, except those reached through a symlink that a directory will replace. */
function survivingEntries({ entries }: SyncSource, { found }: SyncState): ReadonlyMap<string, RemoteEntry> {
  const links = new Set(
    entries.flatMap(({ kind, path }) =>
      kind === 'directory' && found.get(path)?.kind === 'link' ? [path] : [],
    ),
  )
  return new Map([...found].filter(([path]) => !ancestorsOf(path).some((folder) => links.has(folder))))
}

/** Returns the topmost destination paths that are not in the source. Excluded paths are never returned. */
function extraneousPaths(
  { entries, prefix }: SyncSource,
  { allPaths }: SyncState,
  exclude: readonly string[],
): string[] {
  const wanted = new Set([prefix, ...entries.map(({ path }) => path)])
  const folders = new Set(allPaths.map((path) => path.slice(0, Math.max(0, path.lastIndexOf('/')))))
  const isKept = (path: string) =>
    isExcluded(path, folders.has(path), exclude) ||
    path.split('/').some((name) => name.startsWith('.tsplay.'))
  const keptAncestors = new Set(allPaths.filter(isKept).flatMap(ancestorsOf))
  const toRemove = new Set(
    allPaths.filter((path) => !wanted.has(path) && !isKept(path) && !keptAncestors.has(path)),
  )
  for (const path of toRemove)
    if (path.includes('\ufffd'))
      throw new ModuleFailure(`a name that is not UTF-8 cannot be removed: ${path}`)
  return [...toRemove].filter((path) => !ancestorsOf(path).some((folder) => toRemove.has(folder))).sort()
}

const ancestorsOf = (path: string): string[] =>
  path
    .split('/')
    .slice(0, -1)
    .map((_, at, parts) => parts.slice(0, at + 1).join('/'))

function describeEntry(one: SyncEntry | RemoteEntry | undefined): string {
  if (one === undefined) return ''
  if (one.kind === 'link') return `link to ${one.target}\n`
  if (one.kind !== 'file') return `${one.kind}\n`
  return one.sha256 ? `${one.size} bytes, sha256 ${one.sha256}\n` : `${one.size} bytes\n`
}
