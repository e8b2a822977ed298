import fs from 'node:fs'
import path from 'node:path'
import type { ServerContext } from '../api/context.js'
import { handleLeaseLoss } from '../controllers/lease.js'
import { Fatal, log, reason } from '../core/log.js'
import { configuredToken } from '../node/access.js'
import { ensureCas, ensureLeaves } from '../pki/serverPki.js'
import { etcdDisk, sqliteDisk } from '../store/disk.js'
import { openExternal } from '../store/external.js'
import { localMember } from '../store/identity.js'
import { etcdExists, openStore } from '../store/open.js'
import { openRemote } from '../store/remote.js'
import { localKv, type Store } from '../store/store.js'
import { bootstrapKey, type Sealed, unseal } from './bootstrap.js'
import { loadEncryption } from './encryptionFile.js'
import { fetchMembers, fetchSharedFiles, joinCluster } from './join.js'
import { writeServerFiles } from './serverFiles.js'
import { bootstrapPaths, reconcile, type SharedFiles } from './sharedFiles.js'
import { writeUsers } from './users.js'

/** Returns the handler for requests that other servers forward to the leader. */
function leaderRoutes(context: ServerContext): (route: string, body: unknown) => Promise<unknown> {
  return async (route, body) => {
    if (route === '/beat') context.heartbeatTimes.set((body as { node: string }).node, Date.now())
    return { ok: true }
  }
}

/** Creates the server directories with mode 0700. */
function prepareFolders(serverDir: string): void {
  for (const name of ['', 'etc', 'tls', 'cred'])
    fs.mkdirSync(path.join(serverDir, name), { recursive: true, mode: 0o700 })
}

function reconcileSharedFiles({ config, dirs }: ServerContext, files: SharedFiles | undefined): void {
  if (files !== undefined) reconcile(dirs.server, files, bootstrapPaths(config.bool('secrets-encryption')))
}

/** Generates whatever the cluster did not provide: certificates, users and an encryption key. */
function writeLocalFiles(context: ServerContext): void {
  const { config, dirs } = context
  ensureCas(dirs.tls)
  ensureLeaves(dirs.tls, servingNames(context))
  writeUsers(dirs.server, context.token, context.agentToken)
  writeServerFiles(dirs, config.int('apiserver-port', context.port + 1))
  loadEncryption(config, dirs.server)
}

/** Opens an external datastore, and loads the shared files from it unless this is the first server. @throws Fatal */
async function openExternalStore(context: ServerContext, endpoint: string): Promise<Store> {
  const { nodeName, nodeIp } = context
  const store = await openExternal({ endpoint, nodeName, address: nodeIp, handle: leaderRoutes(context) })
  const sealed = localKv(store).data.get(bootstrapKey)?.value as Sealed | undefined
  reconcileSharedFiles(context, sealed === undefined ? undefined : unseal(sealed, context.token))
  writeLocalFiles(context)
  return store
}

/** Reads the shared files from this server's datastore. @throws Error if the token is wrong */
function localFiles(context: ServerContext, etcd: boolean): SharedFiles | undefined {
  const disk = etcd ? etcdDisk(context.dirs.db) : sqliteDisk(context.dirs.db)
  if (!disk.exists) return undefined
  const sealed = disk.load().data.get(bootstrapKey)?.value as Sealed | undefined
  if (sealed !== undefined) return unseal(sealed, context.token)
  if (!etcd) return undefined
  throw new Error(
    'no bootstrap data found in datastore - check server token value and verify datastore integrity',
  )
}

/** Reconciles the shared files on a restart: with the server that this member joined, or else with its own datastore. */
async function reconcileMember(context: ServerContext): Promise<void> {
  const server = context.config.str('server')
  const remote =
    server === undefined || configuredToken(context.config) === undefined
      ? undefined
      : await fetchSharedFiles(context, server).catch((error: unknown) =>
          log('warning', `Unable to reconcile with remote datastore: ${reason(error)}`),
        )
  if (remote !== undefined) {
    reconcileSharedFiles(context, remote)
    return log('info', 'Successfully reconciled with remote datastore')
  }
  try {
    reconcileSharedFiles(context, localFiles(context, true))
  } catch (error) {
    if (error instanceof Fatal) throw error
    throw new Error(`failed to reconcile with local datastore: ${reason(error)}`)
  }
  log('info', 'Successfully reconciled with local datastore')
}

/**
 * Reconciles this server's files with the cluster, for a new cluster, a restart or a join. Returns a function that starts the
 * datastore. No ports are opened until it is called.
 */
export async function prepareServer(context: ServerContext): Promise<() => Promise<Store>> {
  const { config, dirs } = context
  prepareFolders(dirs.server)
  const isRestart = etcdExists(dirs.db)
  const [endpoint, server] = [config.str('datastore-endpoint'), config.str('server')]
  if (endpoint !== undefined && !isRestart) {
    const store = await openExternalStore(context, endpoint)
    return async () => store
  }
  const isJoining = !isRestart && server !== undefined
  if (isRestart) {
    log('info', 'Managed etcd cluster bootstrap already complete and initialized')
    await reconcileMember(context)
  } else
    reconcileSharedFiles(context, isJoining ? await joinCluster(context, server) : localFiles(context, false))
  writeLocalFiles(context)
  // k3s writes an etcd member name even if it uses SQLite.
  if (!isRestart && !isJoining) localMember(dirs.db, context.nodeName, context.nodeIp)
  const listMembers = server === undefined ? undefined : () => fetchMembers(context, server)
  if (isJoining && config.bool('disable-etcd') && listMembers !== undefined)
    return () => openRemote(dirs.tls, dirs.db, listMembers)
  return () =>
    openStore({
      kind: isRestart || isJoining || config.bool('cluster-init') ? 'etcd' : 'sqlite',
      dbDir: dirs.db,
      tlsDir: dirs.tls,
      nodeName: context.nodeName,
      address: context.nodeIp,
      handle: leaderRoutes(context),
      onRemoved: () => handleLeaseLoss(context),
      ...(listMembers === undefined ? {} : { join: listMembers }),
    })
}

function servingNames(context: ServerContext): string[] {
  const domain = context.critical['cluster-domain'] ?? 'cluster.local'
  const first = (context.critical['service-cidr'] ?? '').split('/')[0]?.replace(/\.\d+$/, '.1') ?? '10.43.0.1'
  const service = 'kubernetes.default.svc'
  return [
    ...new Set([
      '127.0.0.1',
      'localhost',
      context.nodeIp,
      context.nodeName,
      first,
      'kubernetes',
      'kubernetes.default',
      service,
      `${service}.${domain}`,
      ...context.config.list('node-external-ip'),
      ...context.config.list('tls-san'),
    ]),
  ]
}
