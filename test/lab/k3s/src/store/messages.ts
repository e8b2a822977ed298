import type { Change, Snapshot, Txn } from './kv.js'
import type { Member } from './members.js'

/** A message between members. `kind` selects the handler. */
export type Message =
  | { kind: 'append'; term: number; from: string; prevTerm: number; prevRev: number; changes: Change[] }
  | { kind: 'install'; term: number; from: string; snapshot: Snapshot }
  | { kind: 'vote'; term: number; from: string; lastTerm: number; lastRev: number; pre: boolean }
  | { kind: 'read'; from: string }
  | { kind: 'txn'; from: string; txn: Txn }

export interface RaftReply {
  ok: boolean
  term?: number
  rev?: number
  error?: string
  conflict?: boolean
  removed?: boolean
}

/** Sends a message to a member. Rejects if the member does not respond in time. */
export type Send = (member: Member, message: Message, timeoutMs: number) => Promise<RaftReply>

/** Raft's intervals in milliseconds. */
export interface Timing {
  heartbeatMs: number
  /** The minimum election timeout. The actual timeout is random, and up to twice as long. */
  electionMs: number
  /** The time that a request waits for a majority. */
  requestMs: number
}

/** Slow enough for ten hosts on two cores, and fast enough for tests. */
export const labTiming: Timing = { heartbeatMs: 250, electionMs: 1000, requestMs: 3000 }
