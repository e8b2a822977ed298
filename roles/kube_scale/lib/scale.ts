import type { ClusterNode } from 'tsplay/roles/kube_cluster/lib/cluster-view.js'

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
}

/** Hosts, grouped by their scaling action. */
export interface ScalePlan {
  readonly join: readonly string[]
  /** The hosts to remove, in removal order. */
  readonly leave: readonly string[]
  readonly stay: readonly string[]
  /** Candidates that are not nodes and will not join. An interrupted run may have left an installation on them. */
  readonly idle: readonly string[]
  /** Nodes that the inventory does not list. */
  readonly unlisted: readonly string[]
}

/** Plans the smallest change: existing nodes are preferred, and the last hosts in inventory order are removed first. */
export function planScale({
  nodes,
  candidates,
  replicas = candidates.length,
  unwanted = [],
  limit = candidates,
}: ScaleRequest): ScalePlan {
  const nodeOf = new Map(nodes.flatMap((node) => (node.host === null ? [] : [[node.host, node] as const])))
  const members = candidates.filter((host) => nodeOf.has(host))
  const others = candidates.filter((host) => !nodeOf.has(host))
  const wanted = new Set(
    [...members, ...others].filter((host) => !unwanted.includes(host)).slice(0, replicas),
  )
  // A member that is not Ready joins again: the run that added it may have been interrupted.
  const join = candidates.filter(
    (host) => limit.includes(host) && wanted.has(host) && !nodeOf.get(host)?.ready,
  )
  const leave = members.filter((host) => limit.includes(host) && !wanted.has(host)).reverse()
  return {
    join,
    leave,
    stay: [...nodeOf.keys()].filter((host) => !join.includes(host) && !leave.includes(host)),
    idle: others.filter((host) => !wanted.has(host)),
    unlisted: nodes.filter((node) => node.host === null).map((node) => node.name),
  }
}
