import type { Cluster } from '../cluster.js'
import { membershipByTurn } from '../members.js'
import { nodeList } from '../text.js'
import { type Batch, startsNode } from '../turns.js'

/** Names the steps during which no API server runs, and those that stop pods without moving them. */
export function outagesOf(cluster: Cluster, batches: readonly Batch[]): string[] {
  const { state, specOf, isSingleNode, nodeName } = cluster
  const membership = membershipByTurn(cluster, batches)
  const up = new Set(state.answers.map(({ host }) => host))
  const namesOf = (hosts: readonly string[]): string =>
    nodeList(
      hosts.map((host) => nodeName({ host, action: 'none' })),
      true,
    )
  const outages: string[] = []
  for (const { turns } of batches) {
    const down = turns.filter(({ stops }) => stops !== null)
    const servers = down.filter(({ host }) => up.has(host) || specOf(host)?.etcd).map(({ host }) => host)
    // One or two members have no majority without each of them.
    const stopsEtcd = down.some((turn) => specOf(turn.host)?.etcd && membership.get(turn)!.count < 3)
    if (up.size > 0 && (stopsEtcd || [...up].every((host) => servers.includes(host))))
      outages.push(
        `the API server may be unreachable while ${namesOf(servers)} ${servers.length > 1 ? 'are' : 'is'} down`,
      )
    for (const { host, change } of turns)
      if (startsNode(change) && specOf(host)?.api && up.size > 0) up.add(host)
  }
  const undrained = batches
    .flatMap(({ turns }) => turns)
    .filter(({ host, stops, drain }) => stops === 'pods' && (!drain || isSingleNode) && specOf(host)?.kubelet)
    .map(({ host }) => host)
  if (undrained.length > 0)
    outages.push(`the pods of ${namesOf(undrained)} stop, and do not move to another node`)
  return outages
}
