import { type Change, type Kv, toSnapshot } from './kv.js'
import { type Member, membersOf, quorum, votersOf } from './members.js'
import type { Message, RaftReply, Send, Timing } from './messages.js'

const maxRetainedChanges = 400

/** The leader's view of the other members: the revision that each has reached, and when it last responded. */
export class Progress {
  private readonly matched = new Map<string, number>()
  private readonly lastAckAt = new Map<string, number>()
  /** The sequence number of the latest request that each member has answered. */
  private readonly lastAckedRequest = new Map<string, number>()
  private readonly inFlight = new Set<string>()
  /** The members that need another request after the one in flight, because a read waits for it. */
  private readonly due = new Set<string>()
  /** The sequence number of the last request. Timestamps could not order two requests within one millisecond. */
  private lastRequestId = 0
  private recent: Change[] = []
  leading = false

  constructor(
    private readonly id: string,
    private readonly kv: Kv,
    private readonly send: Send,
    private readonly timing: Timing,
  ) {}

  /** Starts a term as leader. Resets the progress of the peers, and assumes that they are live because they just voted. */
  startTerm(peers: readonly Member[]): void {
    this.matched.clear()
    this.lastAckAt.clear()
    for (const peer of peers) this.lastAckAt.set(peer.id, Date.now() - this.timing.electionMs)
    this.recent = []
    this.leading = true
  }

  /** Remembers a recent change, so that a member that is slightly behind does not need a full snapshot. */
  retainChange(change: Change): void {
    this.recent = [...this.recent.slice(1 - maxRetainedChanges), change]
  }

  live(): Set<string> {
    const since = Date.now() - this.timing.electionMs * 1.5
    return new Set([this.id, ...[...this.lastAckAt].filter(([, at]) => at > since).map(([id]) => id)])
  }

  /** Whether a member has persisted the given revision. */
  has(id: string, rev: number): boolean {
    return id === this.id || (this.matched.get(id) ?? -1) >= rev
  }

  majorityHas(rev: number): boolean {
    return this.majority((member) => this.has(member.id, rev))
  }

  /** Whether a majority has responded within the last `ms`. */
  quorumWithin(ms: number): boolean {
    const since = Date.now() - ms
    return this.majority((member) => member.id === this.id || (this.lastAckAt.get(member.id) ?? 0) > since)
  }

  /** Returns a predicate that becomes true once a majority has answered a request sent after this call. */
  confirmation(): () => boolean {
    const { lastRequestId } = this
    return () =>
      this.majority(
        (member) => member.id === this.id || (this.lastAckedRequest.get(member.id) ?? 0) > lastRequestId,
      )
  }

  private majority(test: (member: Member) => boolean): boolean {
    const voters = votersOf(membersOf(this.kv))
    return voters.filter(test).length >= quorum(voters.length)
  }

  /**
   * Brings one member up to date, with one request in flight at a time. Resolves with the member's response only if it reports
   * that this leader was removed or that there is a newer term.
   */
  async replicate(peer: Member, term: number): Promise<RaftReply | undefined> {
    this.due.add(peer.id)
    if (this.inFlight.has(peer.id)) return undefined
    this.inFlight.add(peer.id)
    try {
      while (this.leading) {
        this.due.delete(peer.id)
        const requestId = ++this.lastRequestId
        const reply = await this.send(peer, this.nextMessage(peer, term), this.timing.electionMs * 1.5)
        if (reply.removed === true || (!reply.ok && (reply.term ?? 0) > term)) return reply
        // An error, such as a cluster ID mismatch, does not count as an acknowledgement.
        if (reply.error !== undefined) return undefined
        this.lastAckAt.set(peer.id, Date.now())
        this.lastAckedRequest.set(peer.id, requestId)
        this.matched.set(peer.id, reply.ok ? (reply.rev ?? 0) : -1)
        if (this.matched.get(peer.id) === this.kv.rev && !this.due.has(peer.id)) return undefined
      }
    } catch {
      // The peer is unreachable. The next tick retries.
    } finally {
      this.inFlight.delete(peer.id)
    }
    return undefined
  }

  private nextMessage(peer: Member, term: number): Message {
    const base = { term, from: this.id }
    const match = this.matched.get(peer.id)
    if (match === undefined || match === this.kv.rev)
      return { kind: 'append', ...base, prevTerm: this.kv.term, prevRev: this.kv.rev, changes: [] }
    const start = this.recent.findIndex((change) => change.prevRev === match)
    const first = this.recent[start]
    if (first === undefined) return { kind: 'install', ...base, snapshot: toSnapshot(this.kv) }
    const { prevTerm, prevRev } = first
    return { kind: 'append', ...base, prevTerm, prevRev, changes: this.recent.slice(start) }
  }
}
