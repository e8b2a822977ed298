import { pure } from 'tsplay'
import type { Installation } from 'tsplay/roles/k3s_cluster/lib/installation/read.js'
import type { HostFacts, ServerRelease } from 'tsplay/roles/k3s_cluster/lib/types.js'
import { parseRelease } from 'tsplay/roles/k3s_cluster/lib/version.js'
import type {
  Hosts,
  HostVars,
  LoopResult,
  NodeObject,
  Settings,
  TaskResult,
  Text,
} from 'tsplay/roles/kube_cluster/lib/types.js'
import { neededKubeletArgs } from '../lib/cgroup-v1.js'

/** Returns a server whose API is expected to respond, or null if no cluster can be running. */
export const k3sUpgradeApiHost = pure(
  (input: {
    k3s_api_servers: Hosts
    ansible_play_hosts: Hosts
    ansible_play_hosts_all: Hosts
    hostvars: HostVars<{ facts: HostFacts }>
  }) => {
    const runs = (host: string) => {
      if (!input.ansible_play_hosts.includes(host)) return false
      const { service, role } = input.hostvars[host]!.facts.k3s
      return service === 'active' && role === 'server'
    }
    const isOutsidePlay = (host: string) => !input.ansible_play_hosts_all.includes(host)
    return input.k3s_api_servers.find(runs) ?? input.k3s_api_servers.find(isOutsidePlay) ?? null
  },
)

/** Returns the current and target release of each server in this run. */
export const k3sServerReleases = pure(
  (input: {
    k3s_servers: Hosts
    k3s_upgrade_hosts: Hosts
    hostvars: HostVars<{ k3s_running: Text; k3s_release: Text }>
  }): ServerRelease[] =>
    input.k3s_servers
      .filter((host) => input.k3s_upgrade_hosts.includes(host))
      .map((host) => {
        const { k3s_running: from, k3s_release: to } = input.hostvars[host]!
        return { name: host, from, to }
      })
      .filter(({ to }) => to !== null),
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

/** Returns an error for each unknown release that prevents the version skew check. */
export const k3sUnknownReleases = pure(
  (input: {
    inventory_hostname: string
    facts: HostFacts
    k3s_running: Text
    k3s_release: Text
    k3s_other_releases: readonly ServerRelease[]
    hostvars: HostVars<{ k3s_is_node: boolean }>
    kube_node_list?: TaskResult
    k3s_server_versions?: LoopResult<string>
  }): string[] => {
    const { k3s_running: from, k3s_release: to } = input
    if (from === to) return []
    if (from === null && input.facts.k3s.service === 'active')
      return [
        `k3s runs on ${input.inventory_hostname}, but its release cannot be read: check k3s --version there`,
      ]
    // Adding a node restarts nothing, so knowing the release of one server is enough.
    if (from === null && input.k3s_other_releases.length > 0) return []
    const isListed = (host: string) => input.kube_node_list?.rc === 0 && input.hostvars[host]!.k3s_is_node
    return (input.k3s_server_versions?.results ?? [])
      .filter(({ item, rc }) => rc !== 0 && !isListed(item))
      .map(
        ({ item }) =>
          `the release of server ${item} cannot be read: repair it, or remove it from the inventory`,
      )
  },
)

/** Returns the configs to compare: those of this server, of another server in this run, and of a running server. */
export const k3sUpgradeSettings = pure(
  (input: {
    k3s_server_config: Settings
    k3s_servers: Hosts
    inventory_hostname: string
    ansible_play_hosts: Hosts
    hostvars: HostVars<{ k3s_server_config: Settings }>
    k3s_has_cluster: boolean
    k3s_settings_host: Text
    k3s_settings_server: Installation | null
    k3s_upgrade_hosts: Hosts
  }) => {
    const other = input.k3s_servers.find(
      (host) => host !== input.inventory_hostname && input.ansible_play_hosts.includes(host),
    )
    const { k3s_settings_host: name, k3s_settings_server: server } = input
    const running = name !== null &&
      server?.role === 'server' &&
      input.k3s_has_cluster && {
        name,
        config: server.settings,
        changes: input.k3s_upgrade_hosts.includes(name),
        failing: server.service === 'activating',
        managed: server.managed,
      }
    return {
      wanted: input.k3s_server_config,
      ...(other === undefined
        ? {}
        : { other: { name: other, wanted: input.hostvars[other]!.k3s_server_config } }),
      ...(running ? { running } : {}),
    }
  },
)

/** Returns the etcd member with this host's name or address, or null if there is none. */
export const k3sFormerMember = pure(
  (input: { k3s_seen_nodes: Readonly<Record<string, NodeObject>>; k3s_node_name: string; address: string }) =>
    Object.values(input.k3s_seen_nodes).find(
      ({ metadata: { name, labels, annotations } }) =>
        labels['node-role.kubernetes.io/etcd'] !== undefined &&
        (name === input.k3s_node_name || annotations?.['etcd.k3s.cattle.io/node-address'] === input.address),
    )?.metadata.name ?? null,
)

/** Compares two tokens. `given` may be just the password, or the full K10<CA hash>::server:<password>. */
const isSameToken = (given: string, serverToken: string): boolean =>
  given.startsWith('K10') ? given === serverToken : given === serverToken.replace(/^K10[^:]*::(server:)?/, '')

/** Returns the reasons why nodes could not join with the inventory's token. */
export const k3sTokenProblems = pure(
  (input: {
    k3s_external_database: boolean
    k3s_token_given: boolean
    k3s_servers: Hosts
    k3s_server_token_text: Text
    token: unknown
    k3s_api_host: Text
  }): string[] => {
    const { k3s_token_given: isGiven, k3s_server_token_text: ofServer } = input
    if (input.k3s_external_database && !isGiven && input.k3s_servers.length > 1)
      return ['servers with an external database need the same token: set token']
    if (ofServer === null || !isGiven || isSameToken(String(input.token), ofServer)) return []
    return [
      `the token in the inventory is not the token of the cluster, which is on ${input.k3s_api_host}: ` +
        'set the token of the cluster in the inventory; to change it, run token.yaml',
    ]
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

/** Returns the server that backs up the data: a running etcd member in this run, or the SQLite server itself. */
export const k3sUpgradeSaver = pure(
  (input: {
    k3s_has_etcd: boolean
    inventory_hostname: string
    k3s_server_releases: readonly ServerRelease[]
    hostvars: HostVars<{ k3s_is_voter: boolean; facts: HostFacts }>
  }) => {
    if (!input.k3s_has_etcd) return input.inventory_hostname
    const member = input.k3s_server_releases.find(({ name }) => {
      const host = input.hostvars[name]!
      return host.k3s_is_voter && host.facts.k3s.service === 'active'
    })
    return member?.name ?? null
  },
)

export const k3sNeededKubeletArgs = pure(neededKubeletArgs)
