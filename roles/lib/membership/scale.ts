import { commandText } from 'tsplay/kit'
import type { ClusterNode } from '../cluster/cluster-view.js'
import { type InventoryHost, joinedAs, unidentifiedHosts } from '../cluster/host-match.js'
import { type Losses, surplusHosts } from './pool-sizes.js'

export interface ScaleRequest {
  readonly nodes: readonly Pick<ClusterNode, 'name' | 'host' | 'ready'>[]
  /** The hosts to choose from, in inventory order: the whole inventory, or one pool. */
  readonly candidates: readonly string[]
  /** The desired number of nodes. Default: all candidates. */
  readonly replicas?: number | undefined
  /** Hosts beyond the declared size of their pool. */
  readonly unwanted?: readonly string[]
  /** The hosts that may join or leave (--limit). Default: all. */
  readonly limit?: readonly string[] | undefined
  readonly losses?: Losses
  /** The hosts that could not be read. */
  readonly unread?: readonly string[]
  /** The hosts that a run has left in the middle of a change. */
  readonly halfway?: readonly string[]
}

/** Hosts, grouped by their scaling action. */
export interface ScalePlan {
  readonly join: readonly string[]
  /** The hosts to remove, in removal order. */
  readonly leave: readonly string[]
  readonly stay: readonly string[]
  /** Those of `stay` that are not Ready, and cannot be read. The run needs their hosts. */
  readonly down?: readonly string[]
  /** Candidates that are not nodes and will not join. An interrupted run may have left an installation on them. */
  readonly idle: readonly string[]
  /** Nodes that the inventory does not list. */
  readonly unlisted: readonly string[]
}

/** Plans the smallest change: existing nodes are preferred, and the last hosts without volumes are removed first. */
export function planScale({
  nodes,
  candidates,
  replicas = candidates.length,
  unwanted = [],
  limit = candidates,
  losses = () => 0,
  unread = [],
  halfway = [],
}: ScaleRequest): ScalePlan {
  const nodeOf = new Map(nodes.flatMap((node) => (node.host === null ? [] : [[node.host, node] as const])))
  const members = candidates.filter((host) => nodeOf.has(host))
  const others = candidates.filter((host) => !nodeOf.has(host))
  const eligible = candidates.filter((host) => !unwanted.includes(host))
  const surplus = surplusHosts(eligible, replicas, members, losses, unwanted)
  const wanted = new Set(eligible.filter((host) => !surplus.includes(host)))
  // A member that is not Ready joins again: the run that added it may have been interrupted.
  const isComplete = (host: string) => nodeOf.get(host)?.ready && !halfway.includes(host)
  const missing = candidates.filter((host) => limit.includes(host) && wanted.has(host) && !isComplete(host))
  const down = missing.filter((host) => nodeOf.has(host) && unread.includes(host))
  const join = missing.filter((host) => !down.includes(host))
  const leave = members.filter((host) => limit.includes(host) && !wanted.has(host)).reverse()
  return {
    join,
    leave,
    stay: [...nodeOf.keys()].filter((host) => !join.includes(host) && !leave.includes(host)),
    ...(down.length > 0 && { down }),
    idle: others.filter((host) => !wanted.has(host)),
    unlisted: nodes.filter((node) => node.host === null).map((node) => node.name),
  }
}

/**
 * Divides the removals. If hosts join, the working nodes stay until then, so that their pods have a place.
 * A node that is down, an etcd member that does not vote, and a node with the name of a new host would block the joins, and leave first.
 */
export function orderRemovals(
  { join, leave, stay, unlisted }: ScalePlan,
  nodes: readonly ClusterNode[],
  hosts: readonly InventoryHost[],
  prune: boolean,
) {
  const newNames = hosts.flatMap(({ name, identity }) => (join.includes(name) && identity?.node) || [])
  const working = nodes.filter(
    ({ name, ready, etcd, voter }) =>
      join.length > 0 && ready && (voter || !etcd) && !newNames.includes(name),
  )
  const last = leave.filter((host) => working.some((node) => node.host === host))
  const early = leave.filter((host) => !last.includes(host))
  const strays = prune ? unlisted : []
  const pruned = strays.filter((name) => working.some((node) => node.name === name))
  const first = [
    ...strays.filter((name) => !pruned.includes(name)).map((name) => `node/${name}`),
    ...early.map((host) => `host/${host}`),
  ]
  return { first, last, pruned, leave: early, stay: [...stay, ...last] }
}

/** Returns an error message if the plan would prune or wipe something whose identity is in doubt. */
export function identityProblem(
  { unlisted, idle }: ScalePlan,
  nodes: ScaleRequest['nodes'],
  hosts: readonly InventoryHost[],
  prune: boolean,
): string | undefined {
  const unknown = unidentifiedHosts(nodes, hosts)
  if (prune && unlisted.length > 0 && unknown.length > 0)
    return (
      `prune cannot tell whether ${unlisted.join(', ')} is in the inventory, because ${unknown.join(', ')} could not be read. ` +
      `Make the hosts reachable and include them in --limit, or run ${commandText('remove-node')} for each node`
    )
  for (const host of hosts.filter(({ name }) => idle.includes(name))) {
    const node = nodes.find(({ name }) => name === joinedAs(host))
    if (node)
      return `${host.name} and ${node.host} have both joined as ${node.name}. Correct the inventory, or run ${commandText('reset', {}, host.name)}`
  }
  return undefined
}
