import { pure } from 'tsplay'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_cluster/interface.js'
import type { OwnFacts } from 'tsplay/roles/kube_common/interface.js'
import { largestBatch } from 'tsplay/roles/lib/cluster/batches.js'
import { quorumOf } from 'tsplay/roles/lib/cluster/quorum.js'
import type { Hosts, HostVars, Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import { type GivenNode, nodesToCompare } from 'tsplay/roles/lib/k3s/network-nodes.js'
import type { HostFacts } from 'tsplay/roles/lib/k3s/types.js'
import type { Variables } from '../interface.js'

/** Returns the servers in upgrade order: etcd-only servers first, control-plane-only servers last. */
export const k3sServers = pure(
  ({
    groups,
    server_group: group,
    hostvars,
  }: {
    groups: Readonly<Record<string, Hosts>>
    server_group: string
    hostvars: HostVars<{ k3s_server_role: string }>
  }) => {
    const servers = groups[group] ?? []
    const roles = servers.map((host) => hostvars[host]!.k3s_server_role ?? 'all')
    return ['etcd', 'all', 'control-plane'].flatMap((role) => servers.filter((_, at) => roles[at] === role))
  },
)

/**
 * Whether etcd has lost its quorum because too many servers are stopped. In that case no server can start on its own.
 * Servers that never joined the cluster are ignored.
 */
export const k3sMajorityStopped = pure(
  (input: {
    k3s_has_etcd: boolean
    k3s_servers: Hosts
    ansible_play_hosts: Hosts
    hostvars: HostVars<{ k3s_server_role: string; facts: HostFacts }>
  }) => {
    if (!input.k3s_has_etcd) return false
    const members = input.k3s_servers
      .filter((host) => input.ansible_play_hosts.includes(host))
      .map((host) => input.hostvars[host]!)
      .filter((host) => host.k3s_server_role !== 'control-plane' && host.facts.k3s.role === 'server')
    const running = members.filter(({ facts }) => facts.k3s.service === 'active')
    return members.length > 1 && running.length < quorumOf(members.length)
  },
)

/** Whether this host may start before other nodes are Ready. Allowed only in a new cluster, which has no data to lose. */
export const k3sStartsEarly = pure(
  (input: {
    inventory_hostname: string
    ansible_check_mode: boolean
    facts: HostFacts
    hostvars: HostVars<OwnFacts<HostFacts>>
    k3s_nodes: Hosts
    k3s_servers: Hosts
    k3s_api_servers: Hosts
  }) => {
    const { k3s_servers: servers, inventory_hostname: name } = input
    const isNew = (facts: typeof input.facts | null) => facts?.k3s.role === null && facts.init === 'systemd'
    if (input.ansible_check_mode || !isNew(input.facts) || input.k3s_nodes.length === 1) return false
    if (!servers.every((host) => isNew(input.hostvars[host]!.kube_own_facts))) return false
    // Agents need the API, which an etcd-only first server does not have.
    return input.k3s_api_servers.includes(servers[0]!)
      ? input.k3s_nodes.indexOf(name) < largestBatch
      : servers.includes(name)
  },
)

/** Returns the host address that determines the IP family of the default k3s networks. */
export const k3sDefaultAddress = pure(
  (input: {
    cluster_node_ip: Text
    k3s_settings: Settings
    kube_own_facts: HostFacts | null
    ansible_host?: string
  }) => {
    const network = input.kube_own_facts?.network
    const address =
      input.cluster_node_ip ??
      input.k3s_settings['node-ip'] ??
      network?.default_ipv4?.address ??
      network?.default_ipv6?.address ??
      input.ansible_host ??
      ''
    return String([address].flat()[0]).split(',')[0]!.trim()
  },
)

/** Maps each host to the nodes that affect the choice of its `node-ip` and `flannel-iface`. */
export const k3sNetworkNodes = pure(
  ({
    k3s_nodes: nodes,
    hostvars,
  }: {
    k3s_nodes: Hosts
    hostvars: HostVars<
      OwnFacts<HostFacts> & Pick<Variables, 'k3s_settings'> & { ansible_host?: string; cluster_node_ip: Text }
    >
  }) =>
    nodesToCompare(
      nodes.map((host) => {
        const node = hostvars[host]!
        return {
          host,
          address: node.ansible_host ?? host,
          node_ip: node.cluster_node_ip ?? node.k3s_settings['node-ip'] ?? null,
          flannel_iface: node.k3s_settings['flannel-iface'] ?? null,
          facts: node.kube_own_facts,
        } as GivenNode
      }),
    ),
)

/** Returns the port of the embedded registry, which is configurable only through `K3S_P2P_PORT`. */
export const k3sRegistryPort = pure(
  (input: {
    extra_install_envs: Readonly<Record<string, unknown>>
    extra_service_envs: readonly string[]
  }) => {
    const lines = [
      ...Object.entries(input.extra_install_envs).map(([name, value]) => `${name}=${value}`),
      ...input.extra_service_envs,
    ]
    const ports = lines.map((line) => /^K3S_P2P_PORT=["']?([0-9]+)/.exec(line)?.[1])
    return Number(ports.findLast((port) => port !== undefined) ?? 5001)
  },
)

/** Whether an etcd member runs no kubelet. The settings of an unreachable server may need its facts, so they are not read. */
export const k3sHasAgentlessMembers = pure(
  (
    servers: Hosts,
    hostvars: HostVars<{
      k3s_agentless?: boolean
      k3s_is_voter?: Variables['k3s_is_voter']
      k3s_is_node?: Variables['k3s_is_node']
      kube_installation?: Partial<OwnershipResults['kube_installation']>
    }>,
  ) =>
    servers
      .map((host) => hostvars[host]!)
      .some((server) =>
        server.kube_installation?.unreachable
          ? server.k3s_agentless
          : server.k3s_is_voter && !server.k3s_is_node,
      ),
)
