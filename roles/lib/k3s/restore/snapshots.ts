/** A scheduled or on-demand etcd snapshot. */
export interface Snapshot {
  readonly name: string
  /** The server that stores the snapshot, or null for S3. */
  readonly host: string | null
  /** The file path, or the object name relative to `etcd-s3-folder`. */
  readonly path: string
  readonly bytes: number
  /** The creation time, in Unix seconds. */
  readonly time: number
  /** The release that wrote the snapshot. Known only for snapshots taken by an upgrade, and for SQLite. */
  readonly release?: string
  /** Set if this is a copy of the SQLite directory. */
  readonly datastore?: 'sqlite'
  /** The file with its token, if it has one of its own. */
  readonly token?: string
}

/** A file on a server, as returned by the `find` module. */
export interface ServerFile {
  readonly path: string
  readonly size: number
  readonly mtime: number
}

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** Parses the timestamp that k3s appends to a snapshot's name. Unlike the mtime, it survives copying the file. */
export const timeIn = (name: string): number | undefined => {
  const found = /-(\d{10})(?:\.zip)?$/.exec(name)?.[1]
  return found === undefined ? undefined : Number(found)
}

/** Returns the snapshots in a server's snapshot directory. */
export function snapshotsOnDisk(
  host: string,
  directory: string,
  files: readonly ServerFile[],
): readonly Snapshot[] {
  return files
    .filter(({ path }) => path.startsWith(`${directory}/`) && !nameOf(path).startsWith('.'))
    .map(({ path, size, mtime }) => {
      const name = nameOf(path)
      return { name, host, path, bytes: size, time: timeIn(name) ?? mtime }
    })
}

interface ListedSnapshot {
  readonly spec?: { readonly snapshotName?: string; readonly location?: string }
  readonly status?: {
    readonly creationTime?: string
    readonly size?: string | number
    readonly readyToUse?: boolean
  }
}

/** Parses the S3 snapshots from the output of `k3s etcd-snapshot ls --output json`, a list of ETCDSnapshotFile objects. */
export function snapshotsInS3(printed: string): readonly Snapshot[] {
  if (printed.trim() === '') return []
  const { items } = JSON.parse(printed) as { readonly items?: readonly ListedSnapshot[] | null }
  return (items ?? []).flatMap(({ spec, status }) => {
    const name = spec?.snapshotName
    if (name === undefined || !spec?.location?.startsWith('s3://') || status?.readyToUse === false) return []
    const time = timeIn(name) ?? Math.floor(Date.parse(status?.creationTime ?? '') / 1000)
    return [{ name, host: null, path: name, bytes: Number(status?.size ?? 0), time }]
  })
}

/** Builds an entry for a snapshot in S3. The time comes from its name and defaults to `now`. */
export const snapshotInS3 = (name: string, now: number): Snapshot => ({
  name,
  host: null,
  path: name,
  bytes: 0,
  time: timeIn(name) ?? now,
})

/**
 * Returns the snapshots that these nodes took, or that are in a server's data directory. A bucket or another directory may also
 * have those of other clusters. k3s names a snapshot NAME-NODE-TIME.
 */
export function ownSnapshots(all: readonly Snapshot[], nodes: readonly string[]): Snapshot[] {
  const isOfNode = (name: string, node: string): boolean => {
    const stem = name.replace(/-\d{10}(\.zip)?$/, '')
    // With the names that k3s and upgrade.yaml give, the node is known exactly: server-1 is not test-server-1.
    const known = /^(?:etcd-snapshot|on-demand|before-v.+?-k3s\d+)-(.+)$/.exec(stem)?.[1]
    return known === undefined
      ? stem.endsWith(`-${node}`)
      : known.replace(/-[0-9a-f]{8}$/, '') === node || known === node
  }
  return all.filter(
    ({ name, path }) =>
      /\/server\/(db\/snapshots|tsplay)\/[^/]+(\/db)?$/.test(path) ||
      nodes.some((node) => isOfNode(name, node)),
  )
}

/** Servers take scheduled snapshots simultaneously, so snapshots less than this many seconds apart are equally recent. */
export const toleranceSeconds = 60

/**
 * Returns the snapshot with the given name, or the newest one for `latest`. Ties go to the first in the list, so callers must
 * put local snapshots before those in S3, and the first server before the others.
 */
export function chooseSnapshot(all: readonly Snapshot[], wanted: string): Snapshot | undefined {
  if (wanted !== 'latest') return all.find(({ name }) => name === wanted)
  const newest = Math.max(...all.map(({ time }) => time))
  return all.find(({ time }) => newest - time < toleranceSeconds)
}

/**
 * Returns the snapshot of an interrupted restore that started within the last day. Repeating the command resumes with that
 * snapshot instead of a newer one.
 * @param states the content of each server's `.tsplay-restore`: source, stage and start time
 */
export function interruptedSnapshot(states: readonly string[], now: number): string | undefined {
  return states
    .map((state) => /^snapshot-(\S+) \S+ (\d+)/.exec(state))
    .find((found) => found !== null && now - Number(found[2]) < 86_400)?.[1]
}

/**
 * Returns the file with the token that encrypted the data at the given time. `token.yaml` saves old tokens as
 * `token-until-TIME`. During a rotation, `.tsplay-token-before` has the old token and `.tsplay-token-next` the new one.
 * @param files the files in the `server` subdirectory of the data directory
 */
export function tokenFileAt(time: number, files: readonly ServerFile[]): string | undefined {
  const formerTokens = files.flatMap(({ path, mtime }) => {
    const name = nameOf(path)
    if (name === '.tsplay-token-before') return [{ path, until: mtime }]
    const [, date, hours, minutes, seconds] =
      /^token-until-(\d{4}-\d\d-\d\d)T(\d\d)(\d\d)(\d\d)Z$/.exec(name) ?? []
    if (date === undefined) return []
    return [{ path, until: Date.parse(`${date}T${hours}:${minutes}:${seconds}Z`) / 1000 }]
  })
  const earlier = formerTokens.filter(({ until }) => until >= time).sort((a, b) => a.until - b.until)[0]
  const current = ['.tsplay-token-next', 'token'].flatMap((name) =>
    files.filter(({ path }) => nameOf(path) === name),
  )[0]
  return (earlier ?? current)?.path
}
