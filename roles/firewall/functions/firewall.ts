import { isIP } from 'node:net'
import { pure } from 'tsplay'
import { isCidr } from 'tsplay/kit'
import type { Results as SkipResults } from 'tsplay/roles/kube_cluster/interface.js'
import type {
  FirewallPeer,
  Hosts,
  HostVars,
  NftRule,
  SystemFacts,
  TaskResult,
  Text,
} from 'tsplay/roles/lib/cluster/types.js'
import { compact, maxSingleSources } from 'tsplay/roles/lib/host/firewall/blocks.js'
import { dropInPath, nftablesDropIn } from 'tsplay/roles/lib/host/firewall/service.js'
import { addressesOf, type GivenPeer, readPeer } from 'tsplay/roles/lib/host/firewall/sources.js'
import { type SshAccess, sshAccess } from 'tsplay/roles/lib/host/firewall/ssh.js'
import { type UfwRule, ufwAdmits } from 'tsplay/roles/lib/host/firewall/ufw.js'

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
        const isSeen = input.firewall_seen.includes(host) && 'facts' in peer
        // The inventory may have only a name, or the address of SSH, so the API tells those of an absent node.
        const absent = isSeen ? undefined : peer.kube_absences?.agents.find((agent) => agent.host === host)
        const [address = input.kube_addresses[host], ...others] = absent?.addresses ?? []
        return {
          host,
          server: input.kube_servers.includes(host),
          node_ips: peer.firewall_node_ips,
          external_ips: [...peer.firewall_external_ips, ...others],
          address,
          facts: isSeen ? (peer.facts.network ?? {}) : null,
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
    const all = { host: '', server: false, node_ips: blocks, external_ips: [], address: '', facts: null }
    // One agent without facts is enough to preserve the current rules. Keep two, because each host filters itself out.
    const unaddressedAgents = agents
      .filter(({ facts, node_ips: nodeIps }) => facts === null && nodeIps.length === 0)
      .slice(0, 2)
    return [...peers.filter(({ server }) => server), all, ...unaddressedAgents]
  },
)

/** Returns the load balancer addresses. Excludes removed servers, which api_endpoint may still point to. */
export const kubeLoadBalancers = pure(
  (input: {
    firewall_balancer: string
    firewall_balancer_name: string
    firewall_gone: readonly string[]
    groups: Readonly<Record<string, Hosts>>
    server_group: string
    hostvars: HostVars<{ cluster_node_ip: Text; ansible_host?: string }>
    firewall_resolved?: TaskResult
  }) => {
    const resolved = (input.firewall_resolved?.stdout_lines ?? []).map((line) => line.split(' ')[0]!)
    const found = input.firewall_balancer_name === '' ? [input.firewall_balancer] : resolved
    const servers = (input.groups[input.server_group] ?? []).flatMap((host) => {
      const { cluster_node_ip: nodeIp, ansible_host: address } = input.hostvars[host]!
      return [...(nodeIp ?? '').split(','), address ?? host]
    })
    const known = ['', ...input.firewall_gone, ...servers]
    return [...new Set(found)].filter((address) => !known.includes(address))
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

/** Returns the missing nftables rules. Always includes the first rule, to verify that the kernel has loaded the file. */
export const kubeMissingRules = pure(
  ({
    firewall_plan: plan,
    firewall_nft_now: present,
  }: {
    firewall_plan: { nftables: { close: readonly NftRule[] } }
    firewall_nft_now: { rules: readonly NftRule[] }
  }) =>
    plan.nftables.close.filter(
      (wanted, at) =>
        at === 0 ||
        !present.rules.some(({ comment, rule }) => comment === wanted.comment && rule === wanted.rule),
    ),
)

/** Returns the comments that identify obsolete rules. */
export const kubeOutdatedRules = pure(
  ({
    firewall_plan: plan,
    firewall_nft: written,
  }: {
    firewall_plan: { nftables: { close: readonly NftRule[] } }
    firewall_nft: { results: readonly { rules?: readonly NftRule[] }[] }
  }) =>
    (written.results.at(-1)!.rules ?? [])
      .map(({ comment }) => comment)
      .filter((comment) => !plan.nftables.close.some((wanted) => wanted.comment === comment)),
)

/** Returns the arguments of `copy` for the drop-in of the service nftables. */
export const kubeNftablesDropIn = pure((unit: string, script: string, programs: string) => ({
  content: nftablesDropIn(unit, (action) => `/bin/sh ${script} ${action} ${JSON.stringify(programs)}`),
  dest: dropInPath,
  mode: '0644',
}))

export const kubeSshAccess = pure(sshAccess)

/** Returns the ports of SSH that the rules of an inactive ufw would not admit. */
export const kubeBlockedSshPorts = pure(
  ({
    firewall_now: present,
    firewall_ssh: ssh,
  }: {
    firewall_now: { rules: readonly UfwRule[] }
    firewall_ssh: SshAccess
  }) => ssh.needed.filter((port) => !ufwAdmits(present.rules, port, ssh.session)),
)
