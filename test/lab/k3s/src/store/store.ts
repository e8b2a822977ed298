import { sleep } from '../core/log.js'
import { Conflict, type Entry, type Kv, type Txn } from './kv.js'
import type { Member } from './members.js'

/** This server's copy of the datastore state, and its view of the members and the leadership. */
export interface Replica {
  readonly kv: Kv
  readonly members: Member[]
  readonly isLeader: boolean
  /** The time this server became leader, in ms since the epoch, or 0 if it is not the leader. */
  readonly leaderSince: number
  /** Returns the IDs of the members that responded recently. Accurate only on the leader. */
  live(): Set<string>
  /** Whether a member has reached this leader's revision. */
  hasCaughtUp(id: string): boolean
}

/** The interface between the API server and any kind of datastore. */
export interface Store {
  kind: 'etcd' | 'sqlite' | 'external'
  /** This server's member ID. */
  id: string
  replica: Replica
  /** Returns the state after verifying that it is up to date. @throws Unavailable without a quorum */
  read(): Promise<Kv>
  /** Applies a conditional write. @throws Conflict, Unavailable */
  txn(txn: Txn): Promise<void>
  /** Forwards a request that only the leader can handle, such as recording a heartbeat or adding a member. */
  forwardToLeader<T>(route: string, body: unknown): Promise<T>
  stop(): void
}

/** Returns the local copy of the state, which may be stale. That is sufficient for controllers, which poll. */
export function localKv(store: Store): Kv {
  return store.replica.kv
}

export function memberList(store: Store): Member[] {
  return store.replica.members
}

/**
 * Updates one value with read-modify-write, retrying on a conflict. `change` returns the new value, undefined to delete the
 * key, or the old value to leave it unchanged.
 */
export async function update<T>(
  store: Store,
  key: string,
  change: (old: T | undefined) => T | undefined,
): Promise<Entry | undefined> {
  for (let attempt = 0; ; attempt += 1) {
    const kv = await store.read()
    const entry = kv.data.get(key)
    const next = change(entry === undefined ? undefined : (structuredClone(entry.value) as T))
    if (next === undefined && entry === undefined) return undefined
    if (entry !== undefined && JSON.stringify(next) === JSON.stringify(entry.value)) return entry
    const guards = { [key]: entry?.mod ?? 0 }
    try {
      await store.txn(next === undefined ? { guards, del: [key] } : { guards, set: { [key]: next } })
      return (await store.read()).data.get(key)
    } catch (error) {
      if (!(error instanceof Conflict) || attempt > 8) throw error
      await sleep(10 + Math.random() * 20)
    }
  }
}
