import fs from 'node:fs'
import path from 'node:path'
import { readText } from '../core/files.js'
import { Fatal, log } from '../core/log.js'
import { caNames } from '../pki/serverPki.js'

/** The files under `server/` that are identical on all servers, each with its modification time in ms since the epoch. */
export type SharedFiles = Record<string, { time: number; content: string }>

const skewSeconds = 3
const caAndKeyFiles = [
  ...caNames.flatMap((name) => [`tls/${name}.crt`, `tls/${name}.key`]),
  'tls/service.key',
]
export const passwdFile = 'cred/passwd'
export const encryptionFile = 'cred/encryption-config.json'
export const encryptionStateFile = 'cred/encryption-state.json'

/** Returns the paths of k3s's ControlRuntimeBootstrap, including the encryption files only if encryption is enabled. */
export function bootstrapPaths(encryption: boolean): string[] {
  return [
    ...caAndKeyFiles,
    passwdFile,
    'cred/ipsec.psk',
    ...(encryption ? [encryptionFile, encryptionStateFile] : []),
  ]
}

/** Reads the shared files, skipping missing ones. */
export function readShared(serverDir: string, paths: readonly string[]): SharedFiles {
  return Object.fromEntries(
    paths.flatMap((name) => {
      const file = path.join(serverDir, name)
      const content = readText(file)
      return content === undefined ? [] : [[name, { time: fs.statSync(file).mtimeMs, content }]]
    }),
  )
}

/** Writes the shared files, preserving their modification times. */
export function writeShared(serverDir: string, files: SharedFiles, paths: readonly string[]): void {
  for (const [name, { time, content }] of Object.entries(files)) {
    if (!paths.includes(name)) continue
    const file = path.join(serverDir, name)
    fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
    fs.writeFileSync(file, content, { mode: 0o600 })
    fs.utimesSync(file, time / 1000, time / 1000)
  }
}

const isNonEmpty = (directory: string): boolean =>
  fs.existsSync(directory) && fs.readdirSync(directory).length > 0

/** Compares a file with the datastore: it is the same, needs an update, or is newer on disk, which stops the server. */
function compareFile(
  disk: { time: number; content: string } | undefined,
  shared: { time: number; content: string },
): 'same' | 'update' | 'newer' {
  if (disk === undefined) return 'update'
  if (disk.content === shared.content) return 'same'
  return Math.floor(disk.time / 1000) - Math.floor(shared.time / 1000) >= skewSeconds ? 'newer' : 'update'
}

/**
 * Updates this server's files from the datastore, as k3s does on every start.
 * @throws Fatal if a file on disk is newer than the one in the datastore
 */
export function reconcile(serverDir: string, files: SharedFiles, paths: readonly string[]): void {
  log('info', 'Reconciling bootstrap data between datastore and disk')
  if (!['cred', 'tls', 'tls/etcd'].every((name) => isNonEmpty(path.join(serverDir, name))))
    return void writeShared(serverDir, files, paths)
  const localFiles = readShared(serverDir, paths)
  const newer: string[] = []
  let update = false
  for (const [name, shared] of Object.entries(files)) {
    const file = path.join(serverDir, name)
    if (!paths.includes(name)) {
      log('warning', `Unable to lookup path to reconcile ${name}`)
      continue
    }
    const state = compareFile(localFiles[name], shared)
    if (state === 'newer') newer.push(file)
    if (state === 'update')
      log(
        'warning',
        localFiles[name] === undefined
          ? `${file} doesn't exist. continuing...`
          : `${file} will be updated from the datastore.`,
      )
    update ||= state !== 'same'
  }
  if (newer.length > 0)
    throw new Fatal(
      `${newer.join(', ')} newer than datastore and could cause a cluster outage. Remove the file(s) from disk and restart to be recreated from datastore.`,
      '',
    )
  if (!update) return
  log('warning', 'Updating bootstrap data on disk from datastore')
  writeShared(serverDir, files, paths)
}
