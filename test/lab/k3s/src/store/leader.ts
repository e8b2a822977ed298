import { sleep } from '../core/log.js'
import { Conflict, type Txn, Unavailable } from './kv.js'
import type { Message, RaftReply } from './messages.js'
import type { Raft } from './raft.js'

const timedOut = 'etcdserver: request timed out'

/** Sends a message to the leader, which may be this member. Retries until the request timeout if there is no leader. */
async function sendToLeader(raft: Raft, message: Message): Promise<RaftReply> {
  const { requestMs } = raft.timing
  const end = Date.now() + requestMs
  let reply: RaftReply = { ok: false, error: 'etcdserver: no leader' }
  while (Date.now() < end) {
    const leader = raft.leaderMember()
    const changed = (): RaftReply => ({ ok: false, error: 'etcdserver: leader changed' })
    if (raft.isLeader) reply = await raft.receive(message)
    else if (leader !== undefined) reply = await raft.send(leader, message, requestMs).catch(changed)
    if (reply.ok || reply.conflict === true || reply.error === timedOut) return reply
    await sleep(50)
  }
  return reply
}

/** Waits until the local state is at least as new as the leader's, for a linearizable read. @throws Unavailable */
export async function barrier(raft: Raft): Promise<void> {
  const reply = await sendToLeader(raft, { kind: 'read', from: raft.id })
  if (!reply.ok) throw new Unavailable(reply.error ?? timedOut)
  const end = Date.now() + raft.timing.requestMs
  while (raft.kv.rev < (reply.rev ?? 0)) {
    if (Date.now() > end) throw new Unavailable(timedOut)
    await sleep(5)
  }
}

/** Runs a transaction on the leader. @throws Conflict, Unavailable */
export async function runTxn(raft: Raft, txn: Txn): Promise<void> {
  const reply = await sendToLeader(raft, { kind: 'txn', from: raft.id, txn })
  if (reply.ok) return
  if (reply.conflict === true) throw new Conflict(reply.error ?? 'conflict')
  throw new Unavailable(reply.error ?? timedOut)
}
