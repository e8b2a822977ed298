import { sleep } from '../core/log.js'
import { etcdDisk } from './disk.js'
import { Conflict, emptyKv, fromSnapshot, type Snapshot, type Txn, toSnapshot, Unavailable } from './kv.js'
import { type Member, membersOf } from './members.js'
import type { RaftReply } from './messages.js'
import { type PeerHandler, peerClient } from './peer.js'
import { Raft } from './raft.js'
import type { Store } from './store.js'

interface PullReply extends RaftReply {
  snapshot?: Snapshot
}

/** Returns the client port handler, which serves the servers that run no etcd themselves. */
export function clientRoutes(store: Store): PeerHandler {
  return async (route, body) => {
    if (route === '/health') return { ok: true, health: 'true' }
    if (route === '/read') {
      const kv = await store.read()
      const clientVersion = body as { term: number; rev: number }
      return kv.rev === clientVersion.rev && kv.term === clientVersion.term
        ? { ok: true }
        : { ok: true, snapshot: toSnapshot(kv) }
    }
    if (route === '/txn') {
      const conflictReply = (error: unknown): RaftReply => {
        if (error instanceof Conflict) return { ok: false, conflict: true, error: error.message }
        throw error
      }
      return store.txn(body as Txn).then(() => ({ ok: true }), conflictReply)
    }
    const { to, what } = body as { to: string; what: unknown }
    return store.forwardToLeader(to, what)
  }
}

/** Opens the datastore of a control-plane-only server (disable-etcd), which accesses the members through port 2379. */
export async function openRemote(
  tlsDir: string,
  dbDir: string,
  fetchMembers: () => Promise<Member[]>,
): Promise<Store> {
  const client = peerClient(tlsDir)
  const kv = emptyKv()
  // This instance is never started and never leads. It only provides the Replica interface that controllers expect.
  const raft = new Raft(
    '',
    kv,
    etcdDisk(dbDir),
    () => Promise.reject(new Error('no etcd here')),
    () => undefined,
  )
  let knownMembers = await fetchMembers()
  const request = async <T extends RaftReply>(route: string, body: unknown): Promise<T> => {
    let lastError = 'etcdserver: no leader'
    for (const member of knownMembers) {
      const reply = await client.callClientPort<T>(member.address, route, body, 4000).catch(() => undefined)
      if (reply?.ok === true || reply?.conflict === true) return reply
      lastError = reply?.error ?? lastError
    }
    throw new Unavailable(lastError)
  }
  const pull = async (): Promise<typeof kv> => {
    const { snapshot } = await request<PullReply>('/read', { term: kv.term, rev: kv.rev })
    if (snapshot !== undefined) Object.assign(kv, fromSnapshot(snapshot))
    knownMembers = membersOf(kv)
    return kv
  }
  let running = true
  void (async () => {
    for (; running; await sleep(500)) await pull().catch(() => undefined)
  })()
  return {
    kind: 'etcd',
    id: '',
    replica: raft,
    read: pull,
    txn: async (txn) => {
      const reply = await request('/txn', txn)
      if (!reply.ok) throw new Conflict(reply.error ?? 'conflict')
    },
    forwardToLeader: async <T>(to: string, what: unknown) => (await request('/forward', { to, what })) as T,
    stop: () => {
      running = false
      client.stop()
    },
  }
}
