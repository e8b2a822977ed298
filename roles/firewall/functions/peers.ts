/** Lists the peers of a host: the other nodes, whose traffic its firewall must allow. */
import { isIP } from 'node:net'
import { pure } from 'tsplay'
import { isCidr } from 'tsplay/kit'
import type { Results as SkipResults } from 'tsplay/roles/kube_cluster/interface.js'
import type { FirewallPeer, Hosts, HostVars, SystemFacts } from 'tsplay/roles/lib/cluster/types.js'
import { compact, maxSingleSources } from 'tsplay/roles/lib/host/firewall/blocks.js'
import { addressesOf, type GivenPeer, readPeer } from 'tsplay/roles/lib/host/firewall/sources.js'

/** Returns the nodes as firewall peers, excluding `inventory_hostname` if it is given. */
export const kubeFirewallPeers = pure(
  (input: {
    firewall_nodes: Hosts
    inventory_hostname?: string
    kube_servers: Hosts
    hostvars: HostVars<{
      firewall_node_ips: readonly string[]
      firewall_external_ips: readonly string[]
      facts: SystemFacts
      kube_absences?: SkipResults['kube_absences']
    }>
    kube_addresses: Readonly<Record<string, string>>
    firewall_seen: Hosts
  }) =>
    input.firewall_nodes
      .filter((host) => host !== input.inventory_hostname)
      .map((host) => {
        const peer = input.hostvars[host]!
        const hasFacts = input.firewall_seen.includes(host) && 'facts' in peer
        // The addresses of a skipped agent come from its Node, because the inventory may have only a name or an SSH address.
        const skipped = hasFacts ? undefined : peer.kube_absences?.agents.find((agent) => agent.host === host)
        const [address = input.kube_addresses[host], ...otherAddresses] = skipped?.addresses ?? []
        return {
          host,
          server: input.kube_servers.includes(host),
          node_ips: peer.firewall_node_ips,
          external_ips: [...peer.firewall_external_ips, ...otherAddresses],
          address,
          facts: hasFacts ? (peer.facts.network ?? {}) : null,
        }
      }),
)

/** Returns the nodes without a host in the inventory as peers, except those that have been removed. */
export const kubeUnlistedPeers = pure(
  (nodes: readonly { name: string; server: boolean; addresses: Hosts }[], gone: Hosts): GivenPeer[] =>
    nodes.flatMap(({ name, server, addresses }) => {
      const ips = addresses.filter((address) => isIP(address) !== 0 && !gone.includes(address))
      return ips.length > 0
        ? { host: name, server, node_ips: ips, external_ips: [], address: ips[0]!, facts: null }
        : []
    }),
)

/** Returns one peer for all agents. Its `host` is empty, so no host takes this peer for itself and filters it out. */
const allAgentsPeer = (blocks: readonly string[]): GivenPeer => ({
  host: '',
  server: false,
  node_ips: blocks,
  external_ips: [],
  address: '',
  facts: null,
})

/** Merges a large number of agents into one peer with CIDR blocks, so that each host need not iterate over all agents. */
export const kubeGroupedPeers = pure(
  (input: {
    firewall_all_peers: readonly GivenPeer[]
    firewall_node_networks: readonly string[]
    firewall_networks: readonly string[]
  }): readonly GivenPeer[] => {
    const { firewall_all_peers: peers } = input
    const agents = peers.filter(({ server }) => !server)
    if (agents.length <= maxSingleSources) return peers
    const dualStack = input.firewall_networks.some((cidr) => cidr.includes(':'))
    const addresses = agents.flatMap((peer) => addressesOf(readPeer(peer), dualStack))
    // Invalid networks are skipped here; kube_firewall_plan reports them.
    const blocks = compact([...addresses, ...input.firewall_node_networks.filter(isCidr)])
    // One agent without facts is enough to preserve the current rules. Two are kept, because each host filters itself out.
    const unaddressedAgents = agents
      .filter(({ facts, node_ips: nodeIps }) => facts === null && nodeIps.length === 0)
      .slice(0, 2)
    return [...peers.filter(({ server }) => server), allAgentsPeer(blocks), ...unaddressedAgents]
  },
)

/** Returns the nodes that have no known IP address. */
export const kubeUnknownPeers = pure(
  ({ firewall_peers: peers }: { firewall_peers: readonly FirewallPeer[] }) =>
    peers
      .filter(({ node_ips: nodeIps, address, facts }) =>
        [...nodeIps, address, facts?.default_ipv4?.address].every((each) => isIP(each ?? '') === 0),
      )
      .map(({ host }) => host),
)
