import { hostList } from 'tsplay/kit'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import type { CheckedNode } from './pods.js'

/** Limits that keep the check short on a large cluster. */
const [maxNodes, maxTargets] = [50, 4]

/**
 * Returns the Ready nodes to check: those that are due, and one other node, if possible a server in the run.
 * A node outside the run may have been excluded because it is down, so it is added only if no server would take part.
 */
export function checkedNodes(
  due: readonly string[],
  nodes: readonly ClusterNode[],
  hosts: readonly string[],
): CheckedNode[] {
  const [isDue, inRun] = [new Set(due), new Set(hosts)]
  const ready = nodes
    .filter(({ ready, version }) => ready && version !== null)
    .map(({ name, host, server, addresses }) => ({
      rank: (inRun.has(host ?? '') ? 0 : 2) + (server ? 0 : 1),
      due: isDue.has(host ?? ''),
      server,
      node: { name, host: inRun.has(host ?? '') ? host : null, address: addresses[0] ?? name },
    }))
    .sort((a, b) => a.rank - b.rank)
  const wanted = ready.filter((each) => each.due)
  const step = Math.ceil(wanted.length / (maxNodes - 1))
  const sample = wanted.filter((_, at) => at % step === 0)
  if (sample.length === 0) return []
  const isEnough = sample.length > 1 && sample.some(({ server }) => server)
  const others = ready.filter((each) => !each.due && (each.node.host !== null || !isEnough))
  return [...others.slice(0, 1), ...sample].map(({ node }) => node)
}

/** Returns a note on the nodes that are due, but cannot be checked. */
export function unreadyNotes(due: readonly string[], nodes: readonly ClusterNode[]): string[] {
  const names = nodes.filter(({ host, ready }) => !ready && due.includes(host ?? '')).map(({ name }) => name)
  return names.length > 0 ? [`Not checked on ${hostList(names, { isOrdered: true })}: not Ready.`] : []
}

/** Pairs each node with the next few in a ring, so that each one sends and receives. Up to five nodes give all pairs. */
export function pairsOf(nodes: readonly CheckedNode[]): (readonly [from: CheckedNode, to: CheckedNode])[] {
  const ring = [...nodes, ...nodes]
  const count = Math.min(maxTargets, nodes.length - 1)
  return nodes.flatMap((from, at) =>
    from.host === null ? [] : ring.slice(at + 1, at + 1 + count).map((to) => [from, to] as const),
  )
}
