import fs from 'node:fs'
import path from 'node:path'
import { datedName, writeFile } from '../core/files.js'
import { Fatal, log } from '../core/log.js'

const file = (dbDir: string): string => path.join(dbDir, 'etcd', 'tombstone')

/** Records that this server was removed from the cluster. */
export const writeTombstone = (dbDir: string): void => writeFile(file(dbDir), '')

/**
 * Handles the start of a removed server. If `--server` is set, moves the old data aside so that it can rejoin.
 * @throws Fatal if `--server` is not set
 */
export function clearTombstone(dbDir: string, isJoining: boolean): void {
  if (!fs.existsSync(file(dbDir))) return
  const dbPathText = ['$', '{datadir}/server/db'].join('')
  if (!isJoining)
    throw new Fatal(
      `preparing server: failed to start supervisor listener: tombstone file has been detected but --server is empty: backup and delete ${dbPathText} to create a new cluster, or set --server to rejoin the cluster`,
    )
  log('info', `tombstone file has been detected, removing ${dbPathText} to rejoin the cluster`)
  const directory = path.join(dbDir, 'etcd')
  fs.renameSync(directory, datedName(`${directory}-backup`))
}
