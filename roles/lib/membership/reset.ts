import { commandText, hostList, optionText, type Reason, refusal, withCode } from 'tsplay/kit'
import type { ClusterNode, InventoryHost } from '../cluster/cluster-view.js'
import type { Hosts } from '../cluster/types.js'
import type { PoolRequest } from './pool.js'
import { findNamed } from './select/names.js'

export interface ResetRequest extends Pick<PoolRequest, 'groups' | 'servers'> {
  /** Names of groups, or names as `findNamed` takes them. */
  readonly names: readonly string[]
}

type Found = { readonly hosts: Hosts } | { readonly problem: Reason }

function hostsOfName(
  name: string,
  groups: ResetRequest['groups'],
  nodes: readonly ClusterNode[],
  hosts: readonly InventoryHost[],
): Found {
  const found = findNamed(name, nodes, hosts)
  if (Object.hasOwn(groups, name)) {
    const members = hosts.flatMap((host) => (groups[name]!.includes(host.name) ? host.name : []))
    if (!('problem' in found))
      return {
        problem: `${name} is the name of a group, and of a node or host: say node/${name} or host/${name}`,
      }
    return members.length > 0 ? { hosts: members } : { problem: `the group ${name} has no server or agent` }
  }
  if ('problem' in found) return found
  const host = 'host' in found ? found.host.name : found.node.host
  return host === null ? withoutHost([name], 'is not in the inventory') : { hosts: [host] }
}

const withoutHost = (names: readonly string[], reason: string): { readonly problem: Reason } => ({
  problem: refusal(`the host of ${hostList(names)} ${reason}, so it cannot be reset`, {
    text: 'To remove only the node',
    command: 'remove-node',
    options: { node: names.join(',') },
  }),
})

/**
 * Returns the hosts that a reset of nodes and pools wipes.
 * @param spares the hosts that are no nodes, and do not join. A reset of their pool goes on if they are down
 */
export function hostsToReset(
  { names, groups, servers }: ResetRequest,
  nodes: readonly ClusterNode[],
  hosts: readonly InventoryHost[],
  spares: Hosts,
): Found {
  const found = names.map((name) => hostsOfName(name, groups, nodes, hosts))
  const refused = found.find((each) => 'problem' in each)
  if (refused) return refused
  const named = [...new Set(found.flatMap((each) => ('hosts' in each ? each.hosts : [])))]
  if (servers.every((host) => named.includes(host)))
    return {
      problem: withCode(
        'last-server',
        refusal(
          `no server would be left after a reset of ${hostList(servers)}`,
          `Without names, ${commandText('reset')} removes the whole cluster, and with ${optionText('cluster_reset_rejoin')} it creates a new one`,
        ),
      ),
    }
  const unread = named.filter((host) => !hosts.find(({ name }) => name === host)!.identity)
  const needed = unread.filter((host) => !spares.includes(host) || names.includes(host))
  return needed.length > 0
    ? withoutHost(needed, 'was not read: it is down, or outside --limit')
    : { hosts: named.filter((host) => !unread.includes(host)) }
}

/**
 * Divides the hosts of a reset into those that leave and join together: each server alone, and then the agents.
 * A server that is no Ready node comes first, so that no further one is missing.
 */
export function resetRounds(named: Hosts, servers: Hosts, nodes: readonly ClusterNode[]): Hosts[] {
  const works = (host: string): number => Number(nodes.some((node) => node.host === host && node.ready))
  const ofServers = named.filter((host) => servers.includes(host)).sort((a, b) => works(a) - works(b))
  const agents = named.filter((host) => !servers.includes(host))
  return [...ofServers.map((host) => [host]), ...(agents.length > 0 ? [agents] : [])]
}
