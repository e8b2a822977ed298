import { pure } from 'tsplay'
import type { ClusterInfo, Hosts, HostVars, Removal, Text } from 'tsplay/roles/k3s_cluster/lib/types.js'

/** The results of the servers that answered, in the order of the inventory. */
export const k3sAnswers = pure(
  (input: {
    k3s_api_servers: Hosts
    hostvars: HostVars<{ k3s_cluster_info?: ClusterInfo }>
    k3s_outside_info?: { results?: readonly (ClusterInfo & { item: string })[] }
  }) => {
    const inside = input.k3s_api_servers.map((host) => ({ ...input.hostvars[host]!.k3s_cluster_info, host }))
    const outside = (input.k3s_outside_info?.results ?? []).map(({ item, ...info }) => ({
      ...info,
      item,
      host: item,
    }))
    return [...inside, ...outside].filter(({ answered }) => answered === true)
  },
)

/** Why the others did not. */
export const k3sAnswerErrors = pure(
  (input: { k3s_api_servers: Hosts; hostvars: HostVars<{ k3s_cluster_info?: ClusterInfo }> }) => {
    const errors = input.k3s_api_servers.map((host) => {
      const info = input.hostvars[host]!.k3s_cluster_info
      return [host, info?.error ?? info?.msg] as const
    })
    return Object.fromEntries(errors.filter(([, error]) => error))
  },
)

/** Servers to ask if none of this run answers. */
export const k3sOutsideServers = pure(
  ({
    k3s_api_servers: servers,
    hostvars,
    ansible_play_hosts_all: own,
  }: {
    k3s_api_servers: Hosts
    hostvars: HostVars<{ k3s_cluster_info?: ClusterInfo }>
    ansible_play_hosts_all: Hosts
  }) =>
    servers.some((host) => hostvars[host]!.k3s_cluster_info?.answered === true)
      ? []
      : servers.filter((host) => !own.includes(host)),
)

/** The hosts of the inventory, to find them among the nodes. */
export const k3sInventoryHosts = pure(
  (input: {
    k3s_nodes: Hosts
    k3s_servers: Hosts
    hostvars: HostVars<{ ansible_host?: string; k3s_is_node: boolean }>
    k3s_addresses: Readonly<Record<string, string>>
  }) =>
    input.k3s_nodes.map((name) => {
      const server = input.k3s_servers.includes(name)
      const addresses = [
        ...String(input.k3s_addresses[name]).split(','),
        input.hostvars[name]!.ansible_host ?? name,
      ]
      return {
        name,
        server,
        agent: !server || input.hostvars[name]!.k3s_is_node,
        addresses: [...new Set(addresses)],
      }
    }),
)

/** The arguments of remove.sh after the binary and the timeout: a node each, with its member of etcd. */
export const k3sRemoveArguments = pure(
  (input: { k3s_removal: Removal; k3s_not_drained: readonly string[] }) =>
    input.k3s_removal.leave
      .filter(({ name }) => !input.k3s_not_drained.includes(name))
      .map(({ name, member }) => (member === null ? name : [name, member.name, member.address].join('='))),
)

/**
 * The server that this one joins through from now on. By itself it would not find the others, had it lost its data; the last one
 * names itself.
 */
export const k3sNewServer = pure((input: { k3s_removal: Removal; inventory_hostname: string }) => {
  const { api_host: api, answering, leave } = input.k3s_removal
  const stays = (host: string) =>
    host !== input.inventory_hostname && !leave.some((node) => node.host === host)
  return [api, ...answering].find(stays) ?? api
})

/** Every name and address of the servers that leave. */
export const k3sLeavingAddresses = pure(
  (input: {
    k3s_removal: Removal
    k3s_addresses: Readonly<Record<string, string>>
    hostvars: HostVars<{ ansible_host?: string }>
  }) => {
    const all = input.k3s_removal.leave
      .filter(({ server }) => server)
      .flatMap(({ name, addresses, host }) => [
        name,
        ...addresses,
        ...(host === null
          ? []
          : [host, input.k3s_addresses[host]!, input.hostvars[host]!.ansible_host ?? host]),
      ])
    return [...new Set(all)]
  },
)

/** The hosts of the cluster after the change. A server without an agent may be down and unknown: it counts. */
export const k3sNodeHosts = pure(
  (input: {
    groups: Readonly<Record<string, Hosts>>
    server_group: string
    k3s_agents: Hosts
    k3s_removed_nodes: readonly { host: Text }[]
    hostvars: HostVars<{ k3s_agentless: boolean }>
    k3s_removal: Removal
  }) => {
    const removed = input.k3s_removed_nodes.map(({ host }) => host)
    const nodes = [...(input.groups.k3s_join ?? []), ...input.k3s_removal.nodes.map(({ host }) => host)]
    return [...(input.groups[input.server_group] ?? []), ...input.k3s_agents].filter(
      (host) =>
        !removed.includes(host) && (input.hostvars[host]!.k3s_agentless === true || nodes.includes(host)),
    )
  },
)
