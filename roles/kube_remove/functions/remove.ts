import { pure } from 'tsplay'
import type { ClusterInfo, Hosts, HostVars, Removal, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import { type InstallationResult, readHosts } from 'tsplay/roles/kube_ownership/lib/installations.js'
import { type Distribution, findCluster, identityOf } from 'tsplay/roles/kube_ownership/lib/owner.js'

/** Returns the results of the servers that responded, in inventory order. */
export const kubeAnswers = pure(
  (input: {
    kube_api_servers: Hosts
    hostvars: HostVars<{ kube_cluster_info?: ClusterInfo }>
    kube_outside_info?: { results?: readonly (ClusterInfo & { item: string })[] }
  }) => {
    const inside = input.kube_api_servers.map((host) => ({
      ...input.hostvars[host]!.kube_cluster_info,
      host,
    }))
    const outside = (input.kube_outside_info?.results ?? []).map(({ item, ...info }) => ({
      ...info,
      item,
      host: item,
    }))
    return [...inside, ...outside].filter(({ answered }) => answered === true)
  },
)

/** Returns the error of each server that did not respond. */
export const kubeAnswerErrors = pure(
  (input: { kube_api_servers: Hosts; hostvars: HostVars<{ kube_cluster_info?: ClusterInfo }> }) => {
    const errors = input.kube_api_servers.map((host) => {
      const info = input.hostvars[host]!.kube_cluster_info
      return [host, info?.error ?? info?.msg] as const
    })
    return Object.fromEntries(errors.filter(([, error]) => error))
  },
)

/** Returns the servers outside this run, as a fallback if no server in the run responded. */
export const kubeOutsideServers = pure(
  ({
    kube_api_servers: servers,
    hostvars,
    ansible_play_hosts_all: playHosts,
  }: {
    kube_api_servers: Hosts
    hostvars: HostVars<{ kube_cluster_info?: ClusterInfo }>
    ansible_play_hosts_all: Hosts
  }) =>
    servers.some((host) => hostvars[host]!.kube_cluster_info?.answered === true)
      ? []
      : servers.filter((host) => !playHosts.includes(host)),
)

/** Returns the inventory hosts with the data needed to match them to nodes. */
export const kubeInventoryHosts = pure(
  (input: {
    kube_nodes: Hosts
    kube_servers: Hosts
    hostvars: HostVars<{
      ansible_host?: string
      kube_is_node: boolean
      kube_installation?: InstallationResult
    }>
    kube_addresses: Readonly<Record<string, string>>
    kube_distribution?: Distribution
  }) => {
    const cluster = findCluster(
      input.kube_distribution ?? 'k3s',
      readHosts(input.kube_servers, input.hostvars),
      [],
    )
    return readHosts(input.kube_nodes, input.hostvars).map(([name, installations]) => {
      const server = input.kube_servers.includes(name)
      // The settings of a server that is down may need its facts.
      const isDown = installations === null && input.hostvars[name]!.kube_installation !== undefined
      const addresses = [
        ...String(input.kube_addresses[name]).split(','),
        input.hostvars[name]!.ansible_host ?? name,
      ]
      return {
        name,
        server,
        agent: !server || isDown || input.hostvars[name]!.kube_is_node,
        addresses: [...new Set(addresses)],
        identity: identityOf(installations, cluster),
      }
    })
  },
)

/** Returns the cluster's hosts after the change. Includes agentless servers, since the API may not list one that is down. */
export const kubeNodeHosts = pure(
  (input: {
    groups: Readonly<Record<string, Hosts>>
    server_group: string
    kube_agents: Hosts
    kube_removed_nodes: readonly { host: Text }[]
    hostvars: HostVars<{ kube_is_node: boolean }>
    kube_removal: Removal
  }) => {
    const removed = input.kube_removed_nodes.map(({ host }) => host)
    const nodes = [...(input.groups.kube_join ?? []), ...input.kube_removal.nodes.map(({ host }) => host)]
    return [...(input.groups[input.server_group] ?? []), ...input.kube_agents].filter(
      (host) => !removed.includes(host) && (!input.hostvars[host]!.kube_is_node || nodes.includes(host)),
    )
  },
)
