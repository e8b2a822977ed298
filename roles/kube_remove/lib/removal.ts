import type { ClusterNode, ClusterView, InventoryHost } from 'tsplay/roles/kube_cluster/lib/cluster-view.js'
import { joinedAs } from 'tsplay/roles/kube_cluster/lib/host-match.js'
import { membersOf, quorumOf } from 'tsplay/roles/kube_cluster/lib/quorum.js'
import { lossProblem, lostVolumes } from 'tsplay/roles/kube_volumes/lib/loss.js'
import type { Volume } from 'tsplay/roles/kube_volumes/lib/volumes.js'
import { findLeaving, type LeavingNode } from './leaving.js'

export interface RemovalRequest extends ClusterView {
  readonly hosts: readonly InventoryHost[]
  /** The nodes to remove, as `findLeaving` takes them. */
  readonly names: readonly string[]
  /** Whether to proceed even if one more failure would stop the cluster. Losing the quorum is never allowed. */
  readonly force: boolean
  /** The errors of servers that did not respond, keyed by host. */
  readonly errors?: Readonly<Record<string, string>>
  /** Hosts without a node that the run also wipes. */
  readonly idle?: readonly string[]
  readonly volumes?: readonly Volume[]
  /** Whether the user accepts the loss of volumes. */
  readonly discard?: boolean
}

export interface RemovalPlan {
  /** The server that runs all API calls: a responding server that is not being removed. */
  readonly apiHost: string
  /** The nodes in removal order. Nodes that are down come first. */
  readonly leave: readonly LeavingNode[]
  /**
   * Whether to stop the service before removing its etcd member, so that it cannot rejoin. False if stopping it would break the
   * quorum; the service is then only prevented from restarting.
   */
  readonly stopFirst: boolean
  readonly lost: readonly Volume[]
}

/** Plans a removal, or returns the problem that prevents it. */
export function planRemoval(request: RemovalRequest): { plan: RemovalPlan } | { problem: string } {
  const { nodes, answering, hosts, names, force, errors = {} } = request
  const found = names.map((name) => findLeaving(name, nodes, hosts))
  const refused = found.filter((each) => 'problem' in each)
  if (refused.length > 0) return { problem: refused.map(({ problem }) => problem).join('. ') }
  const leave = found.filter((each): each is LeavingNode => !('problem' in each))
  const stay = nodes.filter((node) => !leave.some(({ name }) => name === node.name))
  const apiHost = answering.find((host) => !leave.some((node) => node.host === host))
  const servers = leave.filter(({ server }) => server).map(({ name }) => name)
  if (servers.length > 0 && answering.length > 0 && !stay.some(({ server }) => server))
    return { problem: `${servers.join(', ')} is the last server: reset.yaml removes the whole cluster` }
  if (apiHost === undefined) {
    const remainingServers = hosts.filter(
      ({ name, server }) => server && !leave.some(({ host }) => host === name),
    )
    return {
      problem:
        `none of the remaining servers answers (${remainingServers.map(({ name }) => withReason(name, errors)).join(', ')}), and nodes can only be removed while ` +
        'a majority of the servers works. Start them (start.yaml), or restore the cluster (restore.yaml)',
    }
  }
  const lost = lostVolumes(request.volumes ?? [], emptiedNodes(leave, request))
  const problem =
    (leave.some(({ etcd }) => etcd) ? quorumProblem(stay, force) : undefined) ??
    (request.discard ? undefined : lossProblem(lost))
  if (problem !== undefined) return { problem }
  // Another node may have the address of a dead one by now. Its etcd member and its firewall rules must stay.
  const kept = new Set(stay.flatMap(({ addresses }) => addresses))
  const healthy = membersOf(stay).healthy.length
  return {
    plan: {
      apiHost,
      leave: leave
        .map((node) => ({ ...node, addresses: node.addresses.filter((address) => !kept.has(address)) }))
        .toSorted((a, b) => Number(a.ready) - Number(b.ready)),
      stopFirst: healthy >= quorumOf(membersOf(nodes).all.length) || !leave.some(({ etcd }) => etcd),
      lost,
    },
  }
}

/** Returns the nodes whose data goes away. A host whose Node was deleted still has its volumes until it is wiped. */
function emptiedNodes(leave: readonly LeavingNode[], { hosts, idle = [] }: RemovalRequest): string[] {
  const wiped = hosts.filter(
    ({ name }) => idle.includes(name) || leave.some(({ host, absent }) => absent && host === name),
  )
  return [
    ...leave.filter(({ absent }) => !absent).map(({ name }) => name),
    ...wiped.flatMap((host) => joinedAs(host) ?? []),
  ]
}

/** Formats a host with its error, if any: `server-1: connection refused`. */
export const withReason = (host: string, errors: Readonly<Record<string, string>>): string =>
  errors[host] === undefined ? host : `${host}: ${errors[host]}`

/** Checks that the remaining members have a quorum and, unless `force` is set, that all of them are healthy. */
function quorumProblem(stay: readonly ClusterNode[], force: boolean): string | undefined {
  const { all, healthy, unhealthy } = membersOf(stay)
  const quorum = quorumOf(all.length)
  const lost = healthy.length < quorum
  if (!lost && (unhealthy.length === 0 || force)) return undefined
  const down = unhealthy.map(({ name }) => name).join(', ')
  return (
    `${healthy.length} of ${all.length} etcd members would work, and ${quorum} are needed; not working: ${down}. ` +
    (lost
      ? 'The cluster would stop, so force is not possible. '
      : 'The next failure would stop the cluster; to continue anyway, add -e force=true. ') +
    `Repair or remove ${down} first`
  )
}
