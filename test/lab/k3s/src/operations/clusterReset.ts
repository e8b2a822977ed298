import fs from 'node:fs'
import path from 'node:path'
import type { Dirs } from '../api/context.js'
import { type KubeObject, nodes, prefixOf } from '../api/resources.js'
import type { Config } from '../config/config.js'
import { applyFault } from '../core/faults.js'
import { datedName, readText, writeFile } from '../core/files.js'
import { Fatal, log, reason, shutDown } from '../core/log.js'
import { nodeIp, nodeName } from '../node/identity.js'
import { etcdDisk } from '../store/disk.js'
import { refuseOlderEtcd } from '../store/etcdVersion.js'
import { clusterKey, localMember, newClusterId } from '../store/identity.js'
import { fromSnapshot, type Kv } from '../store/kv.js'
import { leaseKey, membersKey, removedKey } from '../store/members.js'
import { bootstrapKey, type Sealed, unseal } from './bootstrap.js'
import { bucketOf, bucketProblem } from './bucket.js'
import { bootstrapPaths, writeShared } from './sharedFiles.js'
import { decodeSnapshot } from './snapshotFile.js'
import { serverSecret, writeTokenFiles } from './tokens.js'
import { writeUsers } from './users.js'
import { extractZip } from './zip.js'

/** The marker file of a reset. It blocks another reset without a snapshot until it is deleted or k3s starts normally. */
const resetFlag = (dirs: Dirs): string => path.join(dirs.db, 'reset-flag')

function setValue(kv: Kv, key: string, value: unknown): void {
  kv.data.set(key, { value, mod: kv.rev, created: kv.data.get(key)?.created ?? kv.rev })
}

function requireTokenForRestore(config: Config, dirs: Dirs, from: string | undefined): void {
  const tokenFile = path.join(dirs.server, 'token')
  if (from !== undefined && config.str('token') === undefined && !fs.existsSync(tokenFile))
    throw new Fatal(`${tokenFile} does not exist, please pass --token to complete the restoration`)
}

/** Loads the state to continue with: from the snapshot if one is given, or else from this server's datastore. @throws Error */
function loadState(config: Config, dirs: Dirs, from: string | undefined): Kv {
  if (from === undefined) {
    if (fs.existsSync(resetFlag(dirs)))
      throw new Error(
        `Managed etcd cluster membership was previously reset, please remove the cluster-reset flag and start k3s normally. If you need to perform another cluster reset, you must first manually delete the file at ${resetFlag(dirs)}`,
      )
    return etcdDisk(dirs.db).load()
  }
  const bucket = bucketOf(config, 'etcd-s3')
  if (bucket !== undefined) {
    log('info', `Retrieving etcd snapshot ${from} from S3`)
    if (bucket.configSecret !== undefined && bucket.bucket === undefined)
      throw new Error(
        'cannot use S3 config secret when restoring snapshot; configuration must be set in CLI or config file',
      )
    throw new Error(`failed to initialize S3 client: ${bucketProblem(bucket)}`)
  }
  if (!fs.existsSync(from)) throw new Error(`etcd: snapshot path does not exist: ${from}`)
  if (fs.statSync(from).isDirectory())
    throw new Error(`etcd: snapshot path must be a file, not a directory: ${from}`)
  const content = fs.readFileSync(from)
  return fromSnapshot(
    decodeSnapshot((from.endsWith('.zip') ? extractZip(content) : content).toString('utf8')),
  )
}

/** Removes the etcd removal annotations from a Node, because a reset cancels them. */
function withoutRemoval(node: KubeObject): KubeObject {
  const annotations = { ...node.metadata.annotations }
  delete annotations['etcd.k3s.cattle.io/remove']
  delete annotations['etcd.k3s.cattle.io/removed-node-name']
  return { ...node, metadata: { ...node.metadata, annotations } }
}

/** Replaces the datastore with the given state, with this server as its only member. */
function install(config: Config, dirs: Dirs, kv: Kv, restored: boolean): void {
  const directory = path.join(dirs.db, 'etcd')
  if (restored && fs.existsSync(directory)) {
    const old = datedName(`${directory}-old`)
    fs.renameSync(directory, old)
    log('info', `Pre-restore etcd database moved to ${old}`)
  }
  fs.rmSync(path.join(directory, 'name'), { force: true })
  fs.rmSync(path.join(directory, 'tombstone'), { force: true })
  kv.rev += 1
  kv.term += 1
  setValue(kv, membersKey, [localMember(dirs.db, nodeName(config), nodeIp(config))])
  setValue(kv, removedKey, [])
  setValue(kv, clusterKey, newClusterId())
  kv.data.delete(leaseKey)
  for (const [key, { value }] of kv.data)
    if (key.startsWith(prefixOf(nodes))) setValue(kv, key, withoutRemoval(value as KubeObject))
  etcdDisk(dirs.db).install(kv)
}

/** Implements `k3s server --cluster-reset`: makes this server the only member, using its own data or a snapshot. */
export async function clusterReset(config: Config, dirs: Dirs): Promise<void> {
  const from = config.str('cluster-reset-restore-path')
  requireTokenForRestore(config, dirs, from)
  const secret = serverSecret(config, dirs)
  let kv: Kv
  try {
    kv = loadState(config, dirs, from)
  } catch (error) {
    throw new Fatal(`starting kubernetes: failed to start cluster: start managed database: ${reason(error)}`)
  }
  // k3s writes the flag before the reset, so an interrupted reset leaves the flag and the old members.
  writeFile(resetFlag(dirs), '')
  await applyFault('cluster-reset')
  install(config, dirs, kv, from !== undefined)
  refuseOlderEtcd(kv)
  const sealed = kv.data.get(bootstrapKey)?.value as Sealed | undefined
  if (sealed !== undefined) restoreSharedFiles(config, dirs, sealed, secret)
  writeUsers(dirs.server, secret, undefined)
  writeTokenFiles(dirs, secret, undefined)
  shutDown(
    // biome-ignore lint/suspicious/noTemplateCurlyInString: k3s prints this placeholder as it is
    'Managed etcd cluster membership has been reset, restart without --cluster-reset flag now. Backup and delete ${datadir}/server/db on each peer etcd server and rejoin the nodes',
  )
}

/** Restores the shared files from the datastore, after backing up the TLS directory. @throws Fatal if the token is wrong */
function restoreSharedFiles(config: Config, dirs: Dirs, sealed: Sealed, secret: string): void {
  let files: ReturnType<typeof unseal>
  try {
    files = unseal(sealed, secret)
  } catch (error) {
    throw new Fatal(reason(error), '')
  }
  const backup = datedName(dirs.tls)
  if (readText(path.join(dirs.tls, 'server-ca.crt')) !== undefined) {
    log('info', `Cluster reset: backing up certificates directory to ${backup}`)
    fs.cpSync(dirs.tls, backup, { recursive: true })
  }
  writeShared(dirs.server, files, bootstrapPaths(config.bool('secrets-encryption')))
}
