import { pure } from 'tsplay'
import type { HostFacts, ServerRelease, ServiceFile } from 'tsplay/roles/k3s_cluster/lib/types.js'
import { parseRelease } from 'tsplay/roles/k3s_cluster/lib/version.js'
import { minorOf } from 'tsplay/roles/kube_cluster/lib/releases.js'
import type {
  ClusterInfo,
  Hosts,
  HostVars,
  LoopResult,
  NodeObject,
  TaskResult,
  Text,
} from 'tsplay/roles/kube_cluster/lib/types.js'

// Copies of the earliest roles have no code of their own, and decide with these functions what kube_plan decides for the shipped roles.

/** Returns the nodes that the k3s_upgrade role read from the API, keyed by name. */
export const k3sSeenNodes = pure(
  ({ kube_node_list: result }: { kube_node_list?: TaskResult }): Record<string, NodeObject> => {
    if (result?.rc !== 0) return {}
    const { items } = JSON.parse(result.stdout!) as { items: readonly NodeObject[] }
    return Object.fromEntries(items.map((node) => [node.metadata.name, node]))
  },
)

/** Whether k3s must restart because a file that it reads at startup has changed, in this run or since its last start. */
export const k3sRestart = pure(
  (input: {
    k3s_state: { outdated: boolean }
    k3s_started_early?: boolean
    node_prep_written?: LoopResult<{ path: string }>
    node_prep_gone?: LoopResult<string>
    k3s_config_file?: TaskResult
    k3s_copied?: LoopResult
    k3s_fetched?: TaskResult
    k3s_runtime_files?: TaskResult
    k3s_runtime_gone?: TaskResult
    k3s_unit_files?: LoopResult<ServiceFile>
    k3s_secret_files?: TaskResult
    k3s_nvidia?: TaskResult
  }) => {
    const { outdated } = input.k3s_state
    if (input.k3s_started_early) return outdated
    const hostFiles = [
      ...(input.node_prep_written?.results ?? []).map(({ changed, item }) => ({ changed, path: item.path })),
      ...(input.node_prep_gone?.results ?? []).map(({ changed, item }) => ({ changed, path: item })),
    ]
    return (
      outdated ||
      [
        input.k3s_config_file,
        input.k3s_secret_files,
        input.k3s_copied?.results?.[0],
        input.k3s_fetched,
        input.k3s_runtime_files,
        input.k3s_runtime_gone,
      ].some((result) => result?.changed === true) ||
      (input.k3s_unit_files?.results ?? []).some(({ changed, item }) => changed && item.read) ||
      input.k3s_nvidia?.stdout === 'unseen' ||
      hostFiles.some(({ changed, path }) => changed && /\/config\.yaml\.d\/|\.service\.d\//.test(path))
    )
  },
)

/** Whether the node is drained before k3s restarts. */
export const k3sDrains = pure(
  (input: {
    k3s_is_node: boolean
    kube_members: Hosts
    k3s_changes_release: boolean
    facts: HostFacts
    cluster_upgrade_drain: string
    k3s_from_release: Text
    k3s_release: Text
    kube_drained_before?: boolean
  }) => {
    if (!input.k3s_is_node || input.kube_members.length < 2) return false
    // An interrupted upgrade has already drained the node.
    if (input.kube_drained_before === true) return true
    if (!input.k3s_changes_release || input.facts.k3s.service !== 'active') return false
    const { cluster_upgrade_drain: drain } = input
    return (
      drain === 'always' ||
      (drain === 'auto' && minorOf(input.k3s_from_release!) !== minorOf(input.k3s_release!))
    )
  },
)

/** Whether an API server is available to query this node's status. A cluster's first servers may start before any API does. */
export const k3sCanAsk = pure(
  (input: {
    k3s_is_node: boolean
    k3s_kubectl_host: string
    inventory_hostname: string
    kube_is_server: boolean
    hostvars: HostVars<{ kube_own_facts: HostFacts | null }>
  }) => {
    if (input.k3s_kubectl_host === input.inventory_hostname) return true
    if (!input.k3s_is_node) return false
    return (
      !input.kube_is_server ||
      input.hostvars[input.k3s_kubectl_host]!.kube_own_facts?.k3s.service === 'active'
    )
  },
)

/** Returns the releases of the servers outside this run, which do not change. */
export const k3sOtherReleases = pure(
  (input: {
    k3s_seen_nodes: Readonly<Record<string, NodeObject>>
    k3s_server_releases: readonly ServerRelease[]
    hostvars: HostVars<{ k3s_node_name: string }>
    k3s_server_versions?: LoopResult<string>
  }): ServerRelease[] => {
    const serverNames = new Set(
      input.k3s_server_releases.map(({ name }) => input.hostvars[name]!.k3s_node_name),
    )
    const nodes = Object.values(input.k3s_seen_nodes)
      .filter(({ metadata: { labels } }) => labels['node-role.kubernetes.io/control-plane'] !== undefined)
      .filter(({ metadata }) => !serverNames.has(metadata.name))
      .map(({ metadata, status: { nodeInfo } }) => ({
        name: metadata.name,
        from: nodeInfo.kubeletVersion,
        to: nodeInfo.kubeletVersion,
      }))
    // Also use the output of `k3s --version`, because agentless servers are not nodes and the API may be down.
    const queriedReleases = (input.k3s_server_versions?.results ?? []).flatMap(({ item: name, stdout }) => {
      const release = parseRelease(stdout)
      return release === null || nodes.some(({ to }) => to === release)
        ? []
        : [{ name, from: release, to: release }]
    })
    return [...nodes, ...queriedReleases]
  },
)

/** Whether to back up the data now: this is the first server of an upgrade, and no server has the new release yet. */
export const k3sUpgradeSaves = pure(
  (input: {
    inventory_hostname: string
    k3s_external_database: boolean
    k3s_server_releases: readonly ServerRelease[]
    k3s_other_releases: readonly ServerRelease[]
    hostvars: HostVars<{ facts: HostFacts }>
  }) => {
    const { k3s_server_releases: servers } = input
    if (input.inventory_hostname !== servers[0]?.name || input.k3s_external_database) return false
    const target = servers.find(({ from, to }) => from !== null && from !== to)?.to
    if (target === undefined) return false
    const installed = servers.flatMap(({ name }) => {
      const { role, installed } = input.hostvars[name]!.facts.k3s
      return role === 'server' ? [installed] : []
    })
    return ![...installed, ...input.k3s_other_releases.map(({ from }) => from)].includes(target)
  },
)

/** Returns the hosts in this run that are still nodes of the cluster. */
export const k3sResetMembers = pure(
  (input: {
    ansible_play_hosts_all: Hosts
    k3s_reset_nodes: readonly (readonly string[])[]
    kube_addresses: Readonly<Record<string, string>>
    hostvars: HostVars<{ ansible_host?: string }>
  }) =>
    input.ansible_play_hosts_all.filter((host) => {
      const names = [host.toLowerCase(), input.kube_addresses[host], input.hostvars[host]!.ansible_host]
      return input.k3s_reset_nodes.some((node) =>
        names.some((name) => name !== undefined && node.includes(name)),
      )
    }),
)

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
    hostvars: HostVars<{ ansible_host?: string; kube_is_node: boolean }>
    kube_addresses: Readonly<Record<string, string>>
  }) =>
    input.kube_nodes.map((name) => {
      const server = input.kube_servers.includes(name)
      const addresses = [
        ...String(input.kube_addresses[name]).split(','),
        input.hostvars[name]!.ansible_host ?? name,
      ]
      return {
        name,
        server,
        agent: !server || input.hostvars[name]!.kube_is_node,
        addresses: [...new Set(addresses)],
      }
    }),
)
