import { commandText, problemText, type Reason, refusal, withCode } from 'tsplay/kit'
import type { ClusterView, InventoryHost } from '../cluster/cluster-view.js'
import { membersOf, quorumOf } from '../cluster/quorum.js'
import { findLeaving, type LeavingNode } from './leaving.js'

export interface RemovalRequest extends ClusterView {
  readonly hosts: readonly InventoryHost[]
  /** The nodes to remove, as `findLeaving` takes them. */
  readonly names: readonly string[]
  /** The errors of servers that did not respond, keyed by host. */
  readonly errors?: Readonly<Record<string, string>>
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
}

/** Finds the nodes to remove, and a server that remains. The rules on the quorum and on volumes are in kube_plan. */
export function planRemoval(request: RemovalRequest): { plan: RemovalPlan } | { problem: Reason } {
  const { nodes, answering, hosts, names, errors = {} } = request
  const found = names.map((name) => findLeaving(name, nodes, hosts))
  const refused = found.filter((each) => 'problem' in each)
  if (refused.length === 1) return refused[0]!
  if (refused.length > 1) return { problem: refused.map(({ problem }) => problemText(problem)).join('. ') }
  const named = found.filter((each): each is LeavingNode => !('problem' in each))
  const leave = [...new Map(named.map((node) => [node.name, node])).values()]
  const stay = nodes.filter((node) => !leave.some(({ name }) => name === node.name))
  const apiHost = answering.find((host) => !leave.some((node) => node.host === host))
  const servers = leave.filter(({ server }) => server).map(({ name }) => name)
  if (servers.length > 0 && answering.length > 0 && !stay.some(({ server }) => server))
    return {
      problem: withCode(
        'last-server',
        refusal(
          `${servers.join(', ')} ${servers.length > 1 ? 'are the last servers' : 'is the last server'}`,
          `${commandText('reset')} removes the whole cluster, with its data`,
        ),
      ),
    }
  if (apiHost === undefined) {
    const remainingServers = hosts.filter(
      ({ name, server }) => server && !leave.some(({ host }) => host === name),
    )
    return {
      problem: withCode(
        'api',
        refusal(
          `none of the remaining API servers is reachable (${remainingServers.map(({ name }) => withReason(name, errors)).join(', ')}), and nodes can only be removed while ` +
            'a majority of the servers works',
          `If they are lost, see ${commandText('restore')}`,
          { text: 'Otherwise start them', command: 'cluster' },
        ),
      ),
    }
  }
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
    },
  }
}

/** Formats a host with its error, if any: `server-1: connection refused`. */
export const withReason = (host: string, errors: Readonly<Record<string, string>>): string =>
  errors[host] === undefined ? host : `${host}: ${errors[host]}`
