import { commandText, hostList } from 'tsplay/kit'
import type { ClusterNode, ClusterView } from '../cluster/cluster-view.js'
import { membersOf } from '../cluster/quorum.js'

export interface RemovalReport extends ClusterView {
  readonly removed: readonly Pick<ClusterNode, 'name' | 'host' | 'server' | 'addresses'>[]
  /** Unreachable hosts, on which the distribution is still installed. */
  readonly unreachable: readonly string[]
  /** After a reset: the hosts that will join again. */
  readonly returning?: readonly string[] | null
  readonly distribution: string
  /** The address of the API for nodes. */
  readonly endpoint: string
}

/** Lists the nodes after a removal, and the remaining manual steps. */
export function reportRemoval({
  nodes,
  removed,
  unreachable,
  returning,
  distribution,
  endpoint,
}: RemovalReport): string[] {
  const list = nodes.map(({ name, ready }) => (ready ? name : `${name} (not Ready)`)).join(', ')
  const lines = [`nodes now: ${list || 'unknown, since no API server is reachable'}`]
  for (const { name, host, server, addresses } of removed) {
    const reset =
      host === null ? `uninstall ${distribution} on its host` : `run ${commandText('reset', {}, host)}`
    if (nodes.some((node) => node.name === name))
      lines.push(
        `${name} has joined the cluster again, since its ${distribution} still runs: ${reset}, then remove it again`,
      )
    else if (host === null || unreachable.includes(host))
      lines.push(
        `${distribution} is still installed on the host of ${name}. When that host starts again, it joins the cluster again: ${reset} before that`,
      )
    if (host !== null && !returning)
      lines.push(`remove ${host} from the inventory: ${commandText('cluster')} would add it again`)
    if (server && [name, host, ...addresses].includes(endpoint))
      lines.push(
        `api_endpoint ${endpoint} is the address of the removed ${name}: set it to another server or a load balancer`,
      )
  }
  if (returning?.length) lines.push(`the next ${commandText('cluster')} joins ${hostList(returning)} again`)
  if (membersOf(nodes).all.length === 2)
    lines.push('etcd has two members now, and the failure of either stops the cluster: add a third server')
  return lines
}
