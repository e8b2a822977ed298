import { largestBatch } from '../batches.js'
import { decision } from './decision.js'

/** Servers in the order of an upgrade: those that keep the data come first, those that only use it last. */
export const k3sServers = decision(
  ['groups', 'server_group', 'hostvars'],
  ({ groups, server_group: group, hostvars }) =>
    ['etcd', 'all', 'control-plane'].flatMap((role) =>
      (groups[group] ?? []).filter((host) => (hostvars[host]!.k3s_server_role ?? 'all') === role),
    ),
)

/** Other servers that this run has seen running. */
export const k3sRunningServers = decision(
  ['k3s_servers', 'inventory_hostname', 'ansible_play_hosts', 'hostvars'],
  (vars) =>
    vars.k3s_servers.filter((host) => {
      if (host === vars.inventory_hostname || !vars.ansible_play_hosts.includes(host)) return false
      const { role, service } = vars.hostvars[host]!.facts.k3s
      return role === 'server' && service === 'active'
    }),
)

/**
 * Whether so many servers are stopped that etcd has no majority. Then none of them can start alone. Those that were never
 * part of the cluster do not count.
 */
export const k3sMajorityStopped = decision(
  ['k3s_has_etcd', 'k3s_servers', 'ansible_play_hosts', 'hostvars'],
  (vars) => {
    if (!vars.k3s_has_etcd) return false
    const members = vars.k3s_servers
      .filter((host) => vars.ansible_play_hosts.includes(host))
      .map((host) => vars.hostvars[host]!)
      .filter((host) => host.k3s_server_role !== 'control-plane' && host.facts.k3s.role === 'server')
    const running = members.filter(({ facts }) => facts.k3s.service === 'active')
    return members.length > 1 && running.length <= members.length / 2
  },
)

/** Whether this host starts without waiting for other nodes to be Ready. Only in a new cluster: it has no data to lose. */
export const k3sStartsEarly = decision(
  [
    'inventory_hostname',
    'ansible_check_mode',
    'facts',
    'hostvars',
    'k3s_nodes',
    'k3s_servers',
    'k3s_api_servers',
  ],
  (vars) => {
    const { k3s_servers: servers, inventory_hostname: name } = vars
    const isNew = (facts: typeof vars.facts | null) => facts?.k3s.role === null && facts.init === 'systemd'
    if (vars.ansible_check_mode || !isNew(vars.facts) || vars.k3s_nodes.length === 1) return false
    if (!servers.every((host) => isNew(vars.hostvars[host]!.k3s_own_facts))) return false
    // Agents need the API, which an etcd-only first server does not have.
    return vars.k3s_api_servers.includes(servers[0]!)
      ? vars.k3s_nodes.indexOf(name) < largestBatch
      : servers.includes(name)
  },
)

/** The address of this host that decides the family of k3s's default networks. */
export const k3sDefaultAddress = decision(['k3s_node_ip', 'k3s_settings', 'k3s_own_facts'], (vars) => {
  const network = vars.k3s_own_facts?.network
  const address =
    vars.k3s_node_ip ??
    vars.k3s_settings['node-ip'] ??
    network?.default_ipv4?.address ??
    network?.default_ipv6?.address ??
    vars.ansible_host ??
    ''
  return String([address].flat()[0]).split(',')[0]!.trim()
})

/** All nodes, for the choice of `node-ip` and `flannel-iface`. */
export const k3sNetworkNodes = decision(['k3s_nodes', 'hostvars'], ({ k3s_nodes: nodes, hostvars }) =>
  nodes.map((host) => {
    const node = hostvars[host]!
    return {
      host,
      address: node.ansible_host ?? host,
      node_ip: node.k3s_node_ip ?? node.k3s_settings['node-ip'] ?? null,
      flannel_iface: node.k3s_settings['flannel-iface'] ?? null,
      facts: node.k3s_own_facts,
    }
  }),
)

/** The port of the embedded registry, which only the environment of k3s can change. */
export const k3sRegistryPort = decision(['extra_install_envs', 'extra_service_envs'], (vars) => {
  const lines = [
    ...Object.entries(vars.extra_install_envs).map(([name, value]) => `${name}=${value}`),
    ...vars.extra_service_envs,
  ]
  const ports = lines.map((line) => /^K3S_P2P_PORT=["']?([0-9]+)/.exec(line)?.[1])
  return Number(ports.findLast((port) => port !== undefined) ?? 5001)
})

/** A server that keeps data: one that runs, if any does. */
export const k3sEtcdHost = decision(
  ['k3s_running_servers', 'k3s_servers', 'inventory_hostname', 'hostvars', 'k3s_first_server'],
  (vars) =>
    [...vars.k3s_running_servers, ...vars.k3s_servers].find(
      (host) => host !== vars.inventory_hostname && vars.hostvars[host]!.k3s_server_role !== 'control-plane',
    ) ?? vars.k3s_first_server,
)
