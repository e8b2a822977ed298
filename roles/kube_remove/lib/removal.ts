import type { ClusterNode, ClusterView, InventoryHost } from 'tsplay/roles/kube_cluster/lib/cluster-view.js'
import { membersOf, quorumOf } from 'tsplay/roles/kube_cluster/lib/quorum.js'

export interface RemovalRequest extends ClusterView {
  readonly hosts: readonly InventoryHost[]
  /** As kubectl or the inventory names them. */
  readonly names: readonly string[]
  /** Accept that the next failure stops the cluster. Never less than a majority. */
  readonly force: boolean
  /** Why servers did not answer, by host. */
  readonly errors?: Readonly<Record<string, string>>
}

export interface LeavingNode extends ClusterNode {
  /** The node is already deleted; its host may still need a reset. */
  readonly absent: boolean
}

export interface RemovalPlan {
  /** A server that stays, and that answers: everything is done through it. */
  readonly apiHost: string
  /** In the order in which they are removed: those that are down first. */
  readonly leave: readonly LeavingNode[]
  /**
   * The service is stopped before its member leaves etcd: it would join again. Not where etcd would lose its majority by that: then it
   * is only kept from starting again.
   */
  readonly stopFirst: boolean
}

/** The plan of a removal, or the problem that prevents it. */
export function planRemoval(request: RemovalRequest): { plan: RemovalPlan } | { problem: string } {
  const { nodes, answering, hosts, names, force, errors = {} } = request
  const found = names.map((name) => findNode(name, nodes, hosts))
  const unknown = names.filter((_, at) => found[at] === undefined)
  if (unknown.length > 0) {
    const known = nodes.map(({ name }) => name).join(', ')
    return {
      problem: `no node and no host of the inventory is called ${unknown.join(', ')}; the nodes are ${known || 'not known, since no server answers'}`,
    }
  }
  const leave = found.filter((node) => node !== undefined)
  const stay = nodes.filter((node) => !leave.some(({ name }) => name === node.name))
  const apiHost = answering.find((host) => !leave.some((node) => node.host === host))
  const servers = leave.filter(({ server }) => server).map(({ name }) => name)
  if (servers.length > 0 && answering.length > 0 && !stay.some(({ server }) => server))
    return { problem: `${servers.join(', ')} is the last server: reset.yaml removes the whole cluster` }
  if (apiHost === undefined) {
    const left = hosts.filter(({ name, server }) => server && !leave.some(({ host }) => host === name))
    return {
      problem:
        `none of the remaining servers answers (${left.map(({ name }) => withReason(name, errors)).join(', ')}), and nodes can only be removed while ` +
        'a majority of the servers works. Start them (start.yaml), or restore the cluster (restore.yaml)',
    }
  }
  const problem = leave.some(({ etcd }) => etcd) ? quorumProblem(stay, force) : undefined
  if (problem !== undefined) return { problem }
  const healthy = membersOf(stay).healthy.length
  return {
    plan: {
      apiHost,
      leave: leave.toSorted((a, b) => Number(a.ready) - Number(b.ready)),
      stopFirst: healthy >= quorumOf(membersOf(nodes).all.length) || !leave.some(({ etcd }) => etcd),
    },
  }
}

/** `server-1: connection refused`, or just the name. */
export const withReason = (host: string, errors: Readonly<Record<string, string>>): string =>
  errors[host] === undefined ? host : `${host}: ${errors[host]}`

function findNode(
  name: string,
  nodes: readonly ClusterNode[],
  hosts: readonly InventoryHost[],
): LeavingNode | undefined {
  const node = nodes.find((each) => each.name === name.toLowerCase() || each.host === name)
  if (node !== undefined) return { ...node, absent: false }
  const host = hosts.find((each) => each.name === name)
  return (
    host && {
      name: name.toLowerCase(),
      host: name,
      absent: true,
      server: host.server,
      addresses: host.addresses,
      cordoned: false,
      ready: false,
      voter: false,
      etcd: false,
      version: null,
      member: null,
    }
  )
}

/** The members that stay must be a majority of themselves, and all work: else the next failure stops the cluster. */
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
