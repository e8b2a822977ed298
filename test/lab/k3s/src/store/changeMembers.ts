import { log } from '../core/log.js'
import { addMemberProblem, type Member, membersKey, membersOf, removedIds, removedKey } from './members.js'
import type { RaftReply } from './messages.js'
import type { Raft } from './raft.js'
import type { Store } from './store.js'

/** Removes a member by its ID. */
export async function removeMember(store: Store, id: string): Promise<void> {
  const kv = await store.read()
  const guards = { [membersKey]: kv.data.get(membersKey)?.mod ?? 0 }
  const rest = membersOf(kv).filter((member) => member.id !== id)
  await store.txn({ guards, set: { [membersKey]: rest, [removedKey]: [...removedIds(kv), id] } })
}

/** Adds a member as a learner. Runs on the leader. */
export async function addMember(raft: Raft, member: Member): Promise<RaftReply> {
  const members = raft.members
  if (members.some((known) => known.id === member.id)) return { ok: true }
  const problem = addMemberProblem(members, raft.live(), member.nodeName)
  if (problem !== undefined) return { ok: false, error: problem }
  const mod = raft.kv.data.get(membersKey)?.mod ?? 0
  const value = [...members, { ...member, learner: true, since: Date.now() }]
  await raft.write({ guards: { [membersKey]: mod }, set: { [membersKey]: value } })
  log('info', `etcd: added member ${member.name} (${member.address}) as learner`)
  return { ok: true }
}
