import { log, reason, sleep } from '../core/log.js'
import type { Disk, HardState } from './disk.js'
import {
  applyChange,
  type Change,
  checkGuards,
  follows,
  fromSnapshot,
  type Kv,
  type Txn,
  Unavailable,
} from './kv.js'
import { type Member, membersOf, quorum, removedIds, votersOf } from './members.js'
import { labTiming, type Message, type RaftReply, type Send, type Timing } from './messages.js'
import { Progress } from './progress.js'

/**
 * A simplified Raft for the lab. There is no separate log, so a member that is far behind receives the whole state instead of
 * the missing entries. Elections, terms, votes and majority commits work as in Raft.
 */
export class Raft {
  private hardState: HardState
  private leader = ''
  private role: 'follower' | 'leader' = 'follower'
  private lastLeaderContactAt = 0
  private deadline = 0
  private readonly progress: Progress
  private writeQueue: Promise<unknown> = Promise.resolve()
  private timer: NodeJS.Timeout | undefined
  private electing = false
  /** The time this server became leader, in ms since the epoch, or 0 if it is not the leader. */
  leaderSince = 0

  constructor(
    readonly id: string,
    readonly kv: Kv,
    private readonly disk: Disk,
    readonly send: Send,
    private readonly onRemoved: () => void,
    readonly timing: Timing = labTiming,
  ) {
    this.progress = new Progress(id, kv, send, timing)
    this.hardState = disk.loadHardState()
    if (kv.term > this.hardState.term) this.hardState = { term: kv.term, votedFor: '' }
  }

  start(): void {
    this.resetDeadline()
    if (this.isOnlyVoter()) this.deadline = 0
    this.timer = setInterval(() => this.tick(), this.timing.heartbeatMs)
    this.tick()
  }

  stop(): void {
    clearInterval(this.timer)
  }

  /** Stops taking part in the cluster permanently. */
  retire(): void {
    this.stop()
    this.follow(this.hardState.term, '')
  }

  get isLeader(): boolean {
    return this.role === 'leader'
  }

  get members(): Member[] {
    return membersOf(this.kv)
  }

  /** Returns the current leader, as far as this member knows. */
  leaderMember(): Member | undefined {
    return this.members.find((member) => member.id === this.leader)
  }

  /** Returns the IDs of the members that responded recently, including this one. Accurate only on the leader. */
  live(): Set<string> {
    return this.progress.live()
  }

  /** Whether a member has reached this leader's revision. */
  hasCaughtUp(id: string): boolean {
    return this.progress.has(id, this.kv.rev)
  }

  private isOnlyVoter(): boolean {
    const voters = votersOf(this.members)
    return voters.length === 1 && voters[0]?.id === this.id
  }

  private peers(): Member[] {
    return this.members.filter((member) => member.id !== this.id)
  }

  private replicateAll(): void {
    for (const peer of this.peers())
      void this.progress.replicate(peer, this.hardState.term).then((reply) => {
        if (reply?.removed === true) this.onRemoved()
        else if ((reply?.term ?? 0) > this.hardState.term) this.follow(reply?.term ?? 0, '')
      })
  }

  private resetDeadline(): void {
    this.deadline = Date.now() + this.timing.electionMs + Math.random() * this.timing.electionMs
  }

  private tick(): void {
    if (this.role === 'leader') {
      if (!this.progress.quorumWithin(this.timing.electionMs * 2)) this.follow(this.hardState.term, '')
      else this.replicateAll()
    } else if (Date.now() > this.deadline && !this.electing) {
      this.electing = true
      void this.campaign().finally(() => {
        this.electing = false
      })
    }
  }

  private follow(term: number, leader: string): void {
    if (this.role === 'leader') log('warning', `etcd: ${this.id} stepped down as leader at term ${term}`)
    this.role = 'follower'
    this.progress.leading = false
    this.leaderSince = 0
    this.leader = leader
    if (term > this.hardState.term) this.saveHardState({ term, votedFor: '' })
    this.resetDeadline()
  }

  private saveHardState(state: HardState): void {
    this.hardState = state
    this.disk.saveHardState(state)
  }

  private async campaign(): Promise<void> {
    const self = this.members.find((member) => member.id === this.id)
    this.resetDeadline()
    if (self === undefined || self.learner) {
      // A non-voter cannot be elected, but still polls: the response is how a removed member learns of its removal.
      if (this.members.length > 0) await this.requestVotes(true)
      return
    }
    this.leader = ''
    if (!(await this.requestVotes(true))) return
    this.saveHardState({ term: this.hardState.term + 1, votedFor: this.id })
    this.leader = ''
    if (!(await this.requestVotes(false))) return
    this.role = 'leader'
    this.leader = this.id
    this.leaderSince = Date.now()
    this.progress.startTerm(this.peers())
    log('info', `etcd: ${this.id} became leader at term ${this.hardState.term}`)
    await this.write({}).catch((error: unknown) => log('warning', `etcd: ${reason(error)}`))
  }

  private async requestVotes(isPreVote: boolean): Promise<boolean> {
    const term = isPreVote ? this.hardState.term + 1 : this.hardState.term
    const message: Message = {
      kind: 'vote',
      term,
      from: this.id,
      lastTerm: this.kv.term,
      lastRev: this.kv.rev,
      pre: isPreVote,
    }
    const voters = votersOf(this.members)
    let granted = voters.some((member) => member.id === this.id) ? 1 : 0
    const votesNeeded = quorum(voters.length)
    if (granted >= votesNeeded && voters.length === 1) return true
    await Promise.all(
      this.peers().map(async (peer) => {
        const reply = await this.send(peer, message, this.timing.electionMs * 0.8).catch(() => undefined)
        if (reply?.removed === true) this.onRemoved()
        if (reply?.ok === true && !peer.learner) granted += 1
        if (!isPreVote && reply?.term !== undefined && reply.term > this.hardState.term)
          this.follow(reply.term, '')
      }),
    )
    return granted >= votesNeeded && (isPreVote || this.hardState.term === term)
  }

  /** Handles a message from another member. */
  async receive(message: Message): Promise<RaftReply> {
    if (removedIds(this.kv).includes(message.from)) return { ok: false, removed: true }
    switch (message.kind) {
      case 'append':
      case 'install':
        return this.onAppend(message)
      case 'vote':
        return this.onVote(message)
      case 'read':
        return this.isLeader ? this.onRead() : { ok: false, error: 'etcdserver: not leader' }
      case 'txn':
        if (!this.isLeader) return { ok: false, error: 'etcdserver: not leader' }
        return this.write(message.txn).then(
          (rev) => ({ ok: true, rev }),
          (error: unknown) => ({
            ok: false,
            error: reason(error),
            conflict: !(error instanceof Unavailable),
          }),
        )
    }
  }

  private onAppend(message: Extract<Message, { kind: 'append' | 'install' }>): RaftReply {
    if (message.term < this.hardState.term) return { ok: false, term: this.hardState.term, rev: -1 }
    this.lastLeaderContactAt = Date.now()
    this.follow(message.term, message.from)
    if (message.kind === 'install') {
      const next = fromSnapshot(message.snapshot)
      Object.assign(this.kv, next)
      this.disk.install(this.kv)
      return { ok: true, rev: this.kv.rev }
    }
    for (const change of message.changes)
      if (follows(this.kv, change)) {
        applyChange(this.kv, change)
        this.disk.append(change, this.kv)
      }
    const last = message.changes.at(-1)
    const expected = last === undefined ? { term: message.prevTerm, rev: message.prevRev } : last
    const same = this.kv.term === expected.term && this.kv.rev === expected.rev
    return same ? { ok: true, rev: this.kv.rev } : { ok: false, term: this.hardState.term, rev: -2 }
  }

  private onVote(message: Extract<Message, { kind: 'vote' }>): RaftReply {
    const term = this.hardState.term
    const hasLeader = this.isLeader || Date.now() - this.lastLeaderContactAt < this.timing.electionMs
    if (hasLeader || message.term < term) return { ok: false, term }
    const isUpToDate =
      message.lastTerm > this.kv.term || (message.lastTerm === this.kv.term && message.lastRev >= this.kv.rev)
    if (message.pre) return { ok: isUpToDate, term }
    if (message.term > term) this.follow(message.term, '')
    const canVote = this.hardState.votedFor === '' || this.hardState.votedFor === message.from
    if (!isUpToDate || !canVote) return { ok: false, term: this.hardState.term }
    this.saveHardState({ term: message.term, votedFor: message.from })
    this.resetDeadline()
    return { ok: true, term: message.term }
  }

  /** Serves a linearizable read, as etcd does by default: a majority must confirm this leader after the request arrived. */
  private async onRead(): Promise<RaftReply> {
    await this.writeQueue.catch(() => undefined)
    const confirmed = this.progress.confirmation()
    this.replicateAll()
    if (!(await this.waitFor(() => !this.isLeader || confirmed(), this.timing.requestMs)) || !this.isLeader)
      return { ok: false, error: 'etcdserver: request timed out' }
    return { ok: true, rev: this.kv.rev }
  }

  private async waitFor(condition: () => boolean, ms: number): Promise<boolean> {
    const end = Date.now() + ms
    while (!condition()) {
      if (Date.now() > end) return false
      await sleep(5)
    }
    return true
  }

  /** Commits a transaction as leader. Resolves with the revision once a majority of voters has persisted it. */
  write(txn: Txn): Promise<number> {
    const done = this.writeQueue.catch(() => undefined).then(() => this.commit(txn))
    this.writeQueue = done.catch(() => undefined)
    return done
  }

  private async commit(txn: Txn): Promise<number> {
    if (!this.isLeader) throw new Unavailable('etcdserver: leader changed')
    checkGuards(this.kv, txn)
    const change: Change = {
      term: this.hardState.term,
      rev: this.kv.rev + 1,
      prevTerm: this.kv.term,
      prevRev: this.kv.rev,
      set: txn.set ?? {},
      del: txn.del ?? [],
    }
    applyChange(this.kv, change)
    this.disk.append(change, this.kv)
    this.progress.retainChange(change)
    this.replicateAll()
    if (
      !(await this.waitFor(
        () => this.progress.majorityHas(change.rev) || !this.isLeader,
        this.timing.requestMs,
      )) ||
      !this.isLeader
    )
      throw new Unavailable('etcdserver: request timed out')
    return change.rev
  }
}
