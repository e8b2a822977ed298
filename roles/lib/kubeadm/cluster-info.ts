import type { KnownNode, ServerAnswer } from '../cluster/cluster-view.js'
import { knownNodeOf } from '../cluster/known-node.js'
import type { Node } from '../kubernetes/api/kinds.js'
import { isMemberOf, type Member, votes } from './members.js'

/** The cluster state that one server reports. */
export interface ClusterInfo extends ServerAnswer {
  readonly members: readonly Member[]
  /** The SHA-256 of the server's CA certificate. */
  readonly ca: string
}

/** Merges the nodes and the etcd members. Voter status comes from etcd, because a node stays Ready while its member is down. */
export function combineAnswers(listed: readonly Node[], members: readonly Member[]): ServerAnswer {
  const known = listed.map(knownNodeOf)
  // A member with the name of a node is no other node's, even if that one has had its address.
  const unnamed = members.filter((member) => !known.some(({ name }) => name === member.name))
  const nodes = known.map((node): KnownNode => {
    const member =
      members.find(({ name }) => name === node.name) ?? unnamed.find((each) => isMemberOf(each, node))
    return {
      ...node,
      server: member !== undefined || node.labels?.['node-role.kubernetes.io/control-plane'] !== undefined,
      etcd: member !== undefined,
      voter: member !== undefined && votes(member),
    }
  })
  const agentless = members
    .filter((member) => !nodes.some((node) => isMemberOf(member, node)))
    .map(({ id, name, address, learner, healthy }) => ({
      name: name && `${name}-${BigInt(id).toString(16).padStart(16, '0').slice(0, 8)}`,
      address,
      learner,
      healthy,
    }))
  return { nodes, agentless }
}
