import type { ClusterNode } from '../cluster/cluster-view.js'
import type { Cluster } from './cluster.js'
import { type Batch, startsNode, type Turn } from './turns.js'

/** The members of etcd while a turn runs. */
export interface Membership {
  readonly count: number
  readonly lost: readonly ClusterNode[]
}

/** Follows the members of etcd through a plan, in the order of its turns. */
export function membershipByTurn(cluster: Cluster, batches: readonly Batch[]): Map<Turn, Membership> {
  const names = new Set(cluster.assessment.members?.map(({ name }) => name))
  const byTurn = new Map<Turn, Membership>()
  let lost = cluster.lostMembers
  for (const turn of batches.flatMap(({ turns }) => turns)) {
    const { host, node, action, change, replaces = [] } = turn
    const leaving = action === 'leave' ? [node] : replaces.map(({ name }) => name)
    for (const name of leaving) names.delete(name)
    lost = lost.filter(({ name }) => !leaving.includes(name))
    byTurn.set(turn, { count: names.size, lost })
    if (!startsNode(change)) continue
    lost = lost.filter((member) => member.host !== host)
    if (action === 'join' && cluster.specOf(host)?.etcd) names.add(node)
  }
  return byTurn
}
