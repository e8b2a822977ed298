import { memberNumber } from './identity.js'
import { type Member, membersOf, removeMemberProblem } from './members.js'
import type { PeerHandler } from './peer.js'
import type { Raft } from './raft.js'

const toEtcdMember = (member: Member): unknown => ({
  ID: memberNumber(member.id),
  name: member.name,
  peerURLs: [`https://${member.address}:2380`],
  clientURLs: [`https://${member.address}:2379`],
  ...(member.learner ? { isLearner: true } : {}),
})

/** Returns an error response in the format of etcd's JSON gateway. */
const errorResponse = (message: string): unknown => ({ error: message, code: 9, message })

/**
 * Implements the member API of etcd's JSON gateway, which k3s serves on 127.0.0.1:2382 to clients with etcd's client
 * certificate. It is needed to remove a member that has no Node.
 */
export function gatewayRoutes(raft: Raft, remove: (id: string) => Promise<void>): PeerHandler {
  return async (route, body) => {
    const members = membersOf(raft.kv)
    if (route === '/health') return { health: 'true', reason: '' }
    if (route === '/metrics') return `etcd_server_has_leader ${raft.leaderMember() ? 1 : 0}\n`
    if (route === '/members') return members.map(toEtcdMember)
    if (route === '/v3/cluster/member/list') return { members: members.map(toEtcdMember) }
    if (route === '/v3/maintenance/status') {
      const leader = raft.leaderMember()
      return { leader: leader === undefined ? '0' : memberNumber(leader.id), raftIndex: String(raft.kv.rev) }
    }
    if (route !== '/v3/cluster/member/remove') return errorResponse('Not Found')
    const member = members.find(({ id }) => memberNumber(id) === String((body as { ID?: unknown }).ID))
    if (member === undefined) return errorResponse('etcdserver: member not found')
    const alive = new Set([...raft.live(), ...(raft.isLeader ? [] : members.map(({ id }) => id))])
    const problem = removeMemberProblem(members, alive, member.id)
    if (problem !== undefined) return errorResponse(problem)
    await remove(member.id)
    return { members: members.filter(({ id }) => id !== member.id).map(toEtcdMember) }
  }
}
