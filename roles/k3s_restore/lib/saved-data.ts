import { isOlder, oldestFirst } from 'tsplay/roles/kube_cluster/lib/releases.js'
import type { ServerFile, Snapshot } from './snapshots.js'

/** Upgrades keep `token-RELEASE` and, for SQLite, `db-RELEASE` in `server/tsplay`, with the release that they began at. */
const keptFiles = (kind: 'token' | 'db', files: readonly ServerFile[]) =>
  files.flatMap((file) => {
    const [, found, release] = /\/server\/tsplay\/(token|db)-(v[^/]+\d)$/.exec(file.path) ?? []
    return found === kind ? [{ ...file, release: release! }] : []
  })

/** The copies of SQLite that upgrades have made on a server. */
export const databaseCopies = (host: string, files: readonly ServerFile[]): Snapshot[] =>
  keptFiles('db', files).map(({ path, release, size, mtime }) => ({
    name: `db-${release}`,
    host,
    path,
    bytes: size,
    time: mtime,
    release,
    datastore: 'sqlite',
  }))

/** Adds the old release to a snapshot `before-NEW_RELEASE`. */
export function withRelease(snapshot: Snapshot, files: readonly ServerFile[]): Snapshot {
  const target = /^before-(v.+?-k3s\d+)-/.exec(snapshot.name)?.[1]?.replace('-k3s', '+k3s')
  if (target === undefined) return snapshot
  const kept = keptFiles('token', files).map(({ release }) => release)
  const release = oldestFirst(kept).findLast((each) => isOlder(each, target))
  return release === undefined ? snapshot : { ...snapshot, release }
}
