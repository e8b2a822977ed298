/** A snapshot of etcd, as k3s takes them on schedule or on demand. */
export interface Snapshot {
  readonly name: string
  /** The server whose disk it is on; `null`: it is in S3. */
  readonly host: string | null
  /** The file, or the name of the object below `etcd-s3-folder`. */
  readonly path: string
  readonly bytes: number
  /** Seconds since 1970. */
  readonly time: number
  /** The release that wrote it; known if an upgrade saved it. */
  readonly release?: string
  /** An upgrade saves SQLite as a copy of its directory. */
  readonly datastore?: 'sqlite'
}

/** A file of a server, as the module `find` describes it. */
export interface ServerFile {
  readonly path: string
  readonly size: number
  readonly mtime: number
}

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** k3s ends the name with the time of the snapshot: a copied file keeps that, and has a new time of its own. */
const timeIn = (name: string): number | undefined => {
  const found = /-(\d{10})(?:\.zip)?$/.exec(name)?.[1]
  return found === undefined ? undefined : Number(found)
}

/** The snapshots in a directory of a server. */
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

/** The snapshots in S3, from the output of `k3s etcd-snapshot ls --output json`: a list of ETCDSnapshotFile. */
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

/** A snapshot in S3 that could not be listed. Its time is in its name, or now. */
export const snapshotInS3 = (name: string, now: number): Snapshot => ({
  name,
  host: null,
  path: name,
  bytes: 0,
  time: timeIn(name) ?? now,
})

/** All servers take scheduled snapshots at once, give or take these seconds. */
const sameTime = 60

/**
 * The snapshot of that name, or the newest one for `latest`. Of equals, the first in the list: one on a disk is to stand
 * before its copy in S3, and one of the first server before the others.
 */
export function chooseSnapshot(all: readonly Snapshot[], wanted: string): Snapshot | undefined {
  if (wanted !== 'latest') return all.find(({ name }) => name === wanted)
  const newest = Math.max(...all.map(({ time }) => time))
  return all.find(({ time }) => newest - time < sameTime)
}

/**
 * The snapshot that a restore was reading when it was interrupted, within the last day. Repeating the command continues with
 * that one, not with a snapshot that was taken in the meantime.
 * @param states `.tsplay-restore` of the servers: source, stage and start time
 */
export function interruptedSnapshot(states: readonly string[], now: number): string | undefined {
  return states
    .map((state) => /^snapshot-(\S+) \S+ (\d+)/.exec(state))
    .find((found) => found !== null && now - Number(found[2]) < 86_400)?.[1]
}

/**
 * The file with the token that the data was sealed with at that time. `token.yaml` keeps earlier tokens as
 * `token-until-TIME`; while it runs, `.tsplay-token-before` is the old token and `.tsplay-token-next` the new one.
 * @param files of the directory `server` in the data directory
 */
export function tokenFileAt(time: number, files: readonly ServerFile[]): string | undefined {
  const ends = files.flatMap(({ path, mtime }) => {
    const name = nameOf(path)
    if (name === '.tsplay-token-before') return [{ path, until: mtime }]
    const [, date, hours, minutes, seconds] =
      /^token-until-(\d{4}-\d\d-\d\d)T(\d\d)(\d\d)(\d\d)Z$/.exec(name) ?? []
    if (date === undefined) return []
    return [{ path, until: Date.parse(`${date}T${hours}:${minutes}:${seconds}Z`) / 1000 }]
  })
  const earlier = ends.filter(({ until }) => until >= time).sort((a, b) => a.until - b.until)[0]
  const current = ['.tsplay-token-next', 'token'].flatMap((name) =>
    files.filter(({ path }) => nameOf(path) === name),
  )[0]
  return (earlier ?? current)?.path
}
