import { isOlder, oldestFirst } from '../../cluster/releases.js'
import type { ServerFile, Snapshot } from './snapshots.js'

/** Finds the files that upgrades save in `server/tsplay`: `token-RELEASE` or `db-RELEASE`, named after the old release. */
const keptFiles = (kind: 'token' | 'db', files: readonly ServerFile[]) =>
  files.flatMap((file) => {
    const [, found, release] = /\/server\/tsplay\/(token|db)-(v[^/]+\d)$/.exec(file.path) ?? []
    return found === kind ? [{ ...file, release: release! }] : []
  })

/** Returns the SQLite copies that upgrades have saved on a server. */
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

/** Returns the scheduled backups of SQLite on a server, newest first. */
export const scheduledCopies = (host: string, files: readonly ServerFile[]): Snapshot[] =>
  files
    .flatMap(({ path, size }): Snapshot[] => {
      const [, name, time, release] = /\/server\/tsplay\/(scheduled-(\d{10})-(v[^/]+\d))$/.exec(path) ?? []
      if (name === undefined) return []
      return [
        {
          name,
          host,
          path: `${path}/db`,
          token: `${path}/token`,
          bytes: size,
          time: Number(time),
          release: release!,
          datastore: 'sqlite',
        },
      ]
    })
    .sort((a, b) => b.time - a.time)

/** Sets `release` on a pre-upgrade snapshot (`before-NEW_RELEASE`) to the release that wrote it. */
export function withRelease(snapshot: Snapshot, files: readonly ServerFile[]): Snapshot {
  const target = /^before-(v.+?-k3s\d+)-/.exec(snapshot.name)?.[1]?.replace('-k3s', '+k3s')
  if (target === undefined) return snapshot
  const kept = keptFiles('token', files).map(({ release }) => release)
  const release = oldestFirst(kept).findLast((each) => isOlder(each, target))
  return release === undefined ? snapshot : { ...snapshot, release }
}
