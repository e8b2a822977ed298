/** A stored value, with the revisions at which it was created and last modified. */
export interface Entry {
  value: unknown
  mod: number
  created: number
}

/** A replicated log entry. It applies only to the state at (prevTerm, prevRev). */
export interface Change {
  term: number
  rev: number
  prevTerm: number
  prevRev: number
  set: Record<string, unknown>
  del: string[]
}

/** The whole state at one revision. */
export interface Snapshot {
  term: number
  rev: number
  data: Record<string, Entry>
}

/** A conditional write: each key in `guards` must still have the given `mod` revision, where 0 means it must not exist. */
export interface Txn {
  guards?: Record<string, number>
  set?: Record<string, unknown>
  del?: string[]
}

/** A guard failed because of a concurrent write. */
export class Conflict extends Error {}

/** There is no quorum or no leader. The request may be retried later. */
export class Unavailable extends Error {}

/** The in-memory key-value state. */
export interface Kv {
  term: number
  rev: number
  data: Map<string, Entry>
}

export function emptyKv(): Kv {
  return { term: 0, rev: 0, data: new Map() }
}

/** Applies a change in place. The caller must first check it with `follows`. */
export function applyChange(kv: Kv, change: Change): void {
  for (const key of change.del) kv.data.delete(key)
  for (const [key, value] of Object.entries(change.set)) {
    const created = kv.data.get(key)?.created ?? change.rev
    kv.data.set(key, { value, mod: change.rev, created })
  }
  kv.term = change.term
  kv.rev = change.rev
}

/** @throws Conflict if a guard fails */
export function checkGuards(kv: Kv, txn: Txn): void {
  for (const [key, mod] of Object.entries(txn.guards ?? {}))
    if ((kv.data.get(key)?.mod ?? 0) !== mod) throw new Conflict(`the value of ${key} changed meanwhile`)
}

export function toSnapshot(kv: Kv): Snapshot {
  return { term: kv.term, rev: kv.rev, data: Object.fromEntries(kv.data) }
}

export function fromSnapshot(snapshot: Snapshot): Kv {
  return { term: snapshot.term, rev: snapshot.rev, data: new Map(Object.entries(snapshot.data)) }
}

/** Whether a change directly follows a state. */
export function follows(kv: { term: number; rev: number }, change: Change): boolean {
  return change.prevTerm === kv.term && change.prevRev === kv.rev
}
