/** Decides what the wipe of a server does with its backups. Only one that tsplay took by default, on the server's own disk, goes with it. */
import { posix } from 'node:path'
import { amount } from 'tsplay/kit'
import { isBackupName } from '../cluster/backups.js'
import type { Identity } from '../cluster/identity.js'
import type { Settings } from '../cluster/types.js'
import type { Installations } from '../ownership/installations.js'
import { isDeletedWith, isOnOwnDisk, type Mount } from './disks.js'
import { isSame } from './origin.js'

/** The timer of `kubeadm` or of `sqlite` writes such a directory, or k3s its `snapshots`, or a kubeadm `upgrade`. */
export const placeKinds = ['kubeadm', 'sqlite', 'snapshots', 'upgrade'] as const
export type PlaceKind = (typeof placeKinds)[number]

/** Where a server may have backups. */
export interface BackupSource {
  readonly host: string
  readonly cluster: Identity | null
  readonly places: readonly { readonly kind: PlaceKind; readonly directory: string }[]
  /** The directories that the uninstall deletes. */
  readonly wiped: readonly string[]
  /** Whether the user has set up the snapshots of k3s. */
  readonly has_own_schedule: boolean
}

/** A file or a directory in one of the places. Its path has no links. */
export interface Entry {
  readonly kind: PlaceKind
  readonly path: string
  /** In seconds since 1970. */
  readonly modified: number
  /** Whether it has the file `by-default`. */
  readonly isMarked: boolean
  readonly manifest: string
}

export interface ServerBackup extends Pick<Entry, 'kind' | 'path' | 'modified'> {
  /** A backup must `move` if it would be deleted with the directory that it is in. */
  readonly fate: 'delete' | 'move' | 'keep'
}

/** The directory that gets the backups from the data directory of k3s. */
export const movedBackupsDir = '/var/backups/k3s'

const asksForSnapshots = (settings: Settings): boolean =>
  Object.keys(settings).some((name) => /^etcd-(s3|snapshot-(dir|name|retention|schedule-cron))$/.test(name))

export function k3sBackupSource(
  host: string,
  { data_dir, settings, cluster }: Installations['k3s'],
): BackupSource {
  const server = `${data_dir}/server`
  const snapshots = new Set([`${server}/db/snapshots`, String(settings['etcd-snapshot-dir'] ?? '')])
  return {
    ...{ host, cluster, has_own_schedule: asksForSnapshots(settings) },
    places: [
      { kind: 'sqlite', directory: `${server}/tsplay` },
      // k3s runs in that directory.
      ...[...snapshots]
        .filter(Boolean)
        .map((path) => ({ kind: 'snapshots' as const, directory: posix.resolve(server, path) })),
    ],
    wiped: [server, `${server}/db`],
  }
}

export const kubeadmBackupSource = (
  host: string,
  cluster: Identity | null,
  directory: string,
): BackupSource => ({
  ...{ host, cluster, has_own_schedule: false, wiped: [] },
  places: [
    { kind: 'kubeadm', directory },
    { kind: 'upgrade', directory: '/var/lib/tsplay-kubeadm' },
  ],
})

const isBackup: Readonly<Record<PlaceKind, (name: string) => boolean>> = {
  kubeadm: isBackupName,
  sqlite: (name) => /^(scheduled|db)-/.test(name),
  snapshots: (name) => name !== 'lost+found',
  upgrade: (name) => /^before-(upgrade|etcd-change)$/.test(name),
}

/** Other servers and other clusters may write to the same directory. */
function isWrittenBy({ host, cluster }: BackupSource, manifest: string): boolean {
  try {
    const { server, origin } = JSON.parse(manifest)
    return server === host && isSame(origin.identity, cluster)
  } catch {
    return false
  }
}

function isDefault({ kind, path, isMarked, manifest }: Entry, source: BackupSource): boolean {
  const name = posix.basename(path)
  if (kind === 'kubeadm') return isMarked && isWrittenBy(source, manifest)
  if (kind === 'sqlite') return isMarked || name.startsWith('db-')
  return /^before-v.+-k3s\d+-/.test(name) || (name.startsWith('etcd-snapshot-') && !source.has_own_schedule)
}

/** @param wiped `source.wiped`, without links */
export function backupFates(
  source: BackupSource,
  {
    entries,
    wiped,
    mounts,
  }: { entries: readonly Entry[]; wiped: readonly string[]; mounts: readonly Mount[] },
): ServerBackup[] {
  const fateOf = (entry: Entry): ServerBackup['fate'] => {
    if (entry.kind === 'upgrade') return 'delete'
    const isInside = wiped.some((directory) => isDeletedWith(entry.path, directory, mounts))
    const mayGo = isDefault(entry, source) && isOnOwnDisk(entry.path, ['/', '/var', ...wiped], mounts)
    if (mayGo && (isInside || entry.kind === 'kubeadm')) return 'delete'
    return isInside ? 'move' : 'keep'
  }
  return [...new Map(entries.map((entry) => [entry.path, entry])).values()]
    .filter(({ kind, path }) => isBackup[kind](posix.basename(path)))
    .map((entry) => ({ kind: entry.kind, path: entry.path, modified: entry.modified, fate: fateOf(entry) }))
}

const maxNames = 7

/** Names backups by their directories: `a, b in /srv`. */
const backupList = (backups: readonly ServerBackup[]): string =>
  [...Map.groupBy(backups, ({ path }) => posix.dirname(path))]
    .map(([directory, same]) => {
      const names = same.map(({ path }) => posix.basename(path))
      return `${names.length > maxNames ? amount(names.length, 'backup') : names.join(', ')} in ${directory}`
    })
    .join('; ')

/** Returns the lines of the plan about the backups of a server that is wiped: the loss, and what the user must look after. */
export function backupNotices(
  host: string,
  backups: readonly ServerBackup[] = [],
): { warning?: string; advice?: string } {
  const { delete: deleted, move: moved, keep: kept } = Object.groupBy(backups, ({ fate }) => fate)
  const staying = [
    ...(kept ? [backupList(kept)] : []),
    ...(moved ? [`${backupList(moved)}, which it moves to ${movedBackupsDir}`] : []),
  ]
  return {
    ...(deleted && { warning: `these default backups on ${host} are deleted: ${backupList(deleted)}` }),
    ...(staying.length > 0 && {
      advice: `${host} keeps ${staying.join('; ')}. They have the keys of the cluster, so delete them before you give the machine away`,
    }),
  }
}
