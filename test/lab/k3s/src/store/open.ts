import fs from 'node:fs'
import path from 'node:path'
import { writeFile } from '../core/files.js'
import { log, sleep } from '../core/log.js'
import { logEtcdStart } from '../core/startLog.js'
import { addMember, removeMember } from './changeMembers.js'
import { type Disk, etcdDisk, sqliteDisk } from './disk.js'
import { refuseOlderEtcd } from './etcdVersion.js'
import { gatewayRoutes } from './gatewayServer.js'
import { clusterKey, localMember, newClusterId } from './identity.js'
import { joinMembers } from './joinMembers.js'
import { emptyKv, type Kv } from './kv.js'
import { barrier, runTxn } from './leader.js'
import { type Member, membersKey, membersOf } from './members.js'
import type { Message, RaftReply, Send } from './messages.js'
import { type PeerClient, type PeerHandler, peerClient, servePeers } from './peer.js'
import { Raft } from './raft.js'
import { clientRoutes } from './remote.js'
import type { Store } from './store.js'
import { clearTombstone, writeTombstone } from './tombstone.js'

/** The options for opening a datastore. */
export interface OpenOptions {
  kind: 'etcd' | 'sqlite'
  dbDir: string
  tlsDir: string
  nodeName: string
  /** The IP at which peers reach this server. */
  address: string
  /** Fetches the members of the cluster to join. Omitted if this server creates the cluster. */
  join?: () => Promise<Member[]>
  /** Called once when this server is removed from the cluster. */
  onRemoved: () => void
  /** Handles requests to the leader that are not datastore operations. */
  handle: (route: string, body: unknown) => Promise<unknown>
}

/** Whether embedded etcd has data on this server. */
export function etcdExists(dbDir: string): boolean {
  return etcdDisk(dbDir).exists
}

/** Opens the datastore. For a joining server, resolves once it is a member and has received the cluster state. */
export async function openStore(options: OpenOptions): Promise<Store> {
  return options.kind === 'sqlite' ? openSqlite(options) : openEtcd(options)
}

async function openSqlite(options: OpenOptions): Promise<Store> {
  const disk = sqliteDisk(options.dbDir)
  const kv = disk.load()
  const self: Member = {
    id: 'sqlite',
    name: 'sqlite',
    nodeName: options.nodeName,
    address: '',
    learner: false,
    since: 0,
  }
  kv.data.set(membersKey, { value: [self], mod: 1, created: 1 })
  const rejectSend = (): Promise<RaftReply> => Promise.reject(new Error('SQLite has no peers'))
  const raft = new Raft('sqlite', kv, disk, rejectSend, () => undefined)
  raft.start()
  return createStore('sqlite', raft, options.handle, undefined, () => undefined)
}

/** Returns the initial state of a new etcd cluster, which is empty or migrated from this server's SQLite data. */
function initialState(dbDir: string, self: Member): Kv {
  const sqlite = path.join(dbDir, 'state.db')
  const migrate = fs.existsSync(sqlite)
  const kv = migrate ? sqliteDisk(dbDir).load() : emptyKv()
  if (migrate) log('info', 'Migrating content from sqlite to etcd')
  kv.rev += 1
  kv.data.set(membersKey, { value: [self], mod: kv.rev, created: kv.rev })
  kv.data.set(clusterKey, { value: newClusterId(), mod: kv.rev, created: kv.rev })
  return kv
}

async function openEtcd(options: OpenOptions): Promise<Store> {
  const { dbDir, nodeName, address } = options
  clearTombstone(dbDir, options.join !== undefined)
  fs.mkdirSync(path.join(dbDir, 'etcd'), { recursive: true, mode: 0o700 })
  writeFile(path.join(dbDir, 'etcd', 'config'), `advertise-client-urls: https://${address}:2379\n`)
  const disk = etcdDisk(dbDir)
  const self = localMember(dbDir, nodeName, address, options.join !== undefined)
  const fresh = !disk.exists
  let kv = emptyKv()
  if (!fresh) {
    kv = disk.load()
    refuseOlderEtcd(kv)
  } else if (options.join === undefined) {
    kv = initialState(dbDir, self)
    disk.install(kv)
    const old = path.join(dbDir, 'state.db')
    if (fs.existsSync(old)) fs.renameSync(old, `${old}.migrated`)
  }
  return startEtcd(options, disk, kv, self, fresh)
}

async function startEtcd(
  options: OpenOptions,
  disk: Disk,
  kv: Kv,
  self: Member,
  fresh: boolean,
): Promise<Store> {
  const client = peerClient(options.tlsDir)
  let stopServer = (): void => undefined
  let isRemoved = false
  // etcd stops, while k3s keeps running without a datastore and can no longer serve requests.
  const handleRemoval = (): void => {
    if (isRemoved) return
    isRemoved = true
    writeTombstone(options.dbDir)
    log('info', 'This node has been removed from the cluster - please restart k3s to rejoin the cluster')
    raft.retire()
    stopServer()
    options.onRemoved()
  }
  const clusterId = (): unknown => kv.data.get(clusterKey)?.value
  const send: Send = (member, message, timeoutMs) =>
    client.call<RaftReply>(member.address, '/raft', { cluster: clusterId(), message }, timeoutMs)
  const raft = new Raft(self.id, kv, disk, send, handleRemoval)
  const handlePeerRequest: PeerHandler = async (route, body) => {
    if (route === '/raft') {
      const { cluster, message } = body as { cluster: unknown; message: Message }
      if (clusterId() !== undefined && cluster !== clusterId())
        return { ok: false, error: 'cluster ID mismatch' }
      return raft.receive(message)
    }
    if (!raft.isLeader) throw new Error('etcdserver: not leader')
    if (route === '/members') return addMember(raft, body as Member)
    return options.handle(route, body)
  }
  const store = createStore('etcd', raft, options.handle, client, () => {
    stopServer()
    client.stop()
  })
  stopServer = await servePeers(options.tlsDir, options.address, {
    peers: handlePeerRequest,
    clients: clientRoutes(store),
    gateway: gatewayRoutes(raft, (id) => removeMember(store, id)),
  })
  logEtcdStart(self.name, options.address)
  raft.start()
  if (fresh && options.join !== undefined)
    await joinMembers({ dbDir: options.dbDir, self, fetchMembers: options.join, client, raft })
  else if (membersOf(kv).every((member) => member.id !== self.id)) handleRemoval()
  else await waitForOwnAddress(kv, self)
  return store
}

/** As in k3s, the start does not end while the member has another address than its host. */
async function waitForOwnAddress(kv: Kv, self: Member): Promise<void> {
  const entry = ({ name, address }: Member): string => `${name}=https://${address}:2380`
  while (membersOf(kv).some(({ id, address }) => id === self.id && address !== self.address)) {
    const found = membersOf(kv).map(entry).join(' ')
    log(
      'info',
      `Failed to test etcd connection: this server is a not a member of the etcd cluster. Found [${found}], expect: ${entry(self)}`,
    )
    await sleep(5000)
  }
}

function createStore(
  kind: OpenOptions['kind'],
  raft: Raft,
  handle: OpenOptions['handle'],
  client: PeerClient | undefined,
  close: () => void,
): Store {
  return {
    kind,
    id: raft.id,
    replica: raft,
    read: async () => {
      await barrier(raft)
      return raft.kv
    },
    txn: (txn) => runTxn(raft, txn),
    forwardToLeader: async <T>(route: string, body: unknown): Promise<T> => {
      if (raft.isLeader || client === undefined) return (await handle(route, body)) as T
      const leader = raft.leaderMember()
      if (leader === undefined) throw new Error('etcdserver: no leader')
      return client.call<T>(leader.address, route, body, 2000)
    },
    stop: () => {
      raft.stop()
      close()
    },
  }
}
