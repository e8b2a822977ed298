import { parseRelease } from '../upgrade/releases.js'
import { decision } from './decision.js'
import type { NodeObject, ServerRelease } from './value-types.js'

/** A server whose API answers, as far as it is known; `null` where there can be no cluster yet. */
export const k3sUpgradeApiHost = decision(
  ['k3s_api_servers', 'ansible_play_hosts', 'ansible_play_hosts_all', 'hostvars'],
  (vars) => {
    const runs = (host: string) => {
      if (!vars.ansible_play_hosts.includes(host)) return false
      const { service, role } = vars.hostvars[host]!.facts.k3s
      return service === 'active' && role === 'server'
    }
    const outside = (host: string) => !vars.ansible_play_hosts_all.includes(host)
    return vars.k3s_api_servers.find(runs) ?? vars.k3s_api_servers.find(outside) ?? null
  },
)

/** The nodes by name, as the API reported them to the role k3s_upgrade. */
export const k3sSeenNodes = decision([], ({ k3s_upgrade_nodes: result }): Record<string, NodeObject> => {
  if (result?.rc !== 0) return {}
  const { items } = JSON.parse(result.stdout!) as { items: readonly NodeObject[] }
  return Object.fromEntries(items.map((node) => [node.metadata.name, node]))
})

/** The servers of this run, each with the release that it runs and the one that it is to run. */
export const k3sServerReleases = decision(
  ['k3s_servers', 'k3s_upgrade_hosts', 'hostvars'],
  (vars): ServerRelease[] =>
    vars.k3s_servers
      .filter((host) => vars.k3s_upgrade_hosts.includes(host))
      .map((host) => {
        const { k3s_running: from, k3s_release: to } = vars.hostvars[host]!
        return { name: host, from, to }
      })
      .filter(({ to }) => to !== null),
)

/** Servers that are not in this run stay what they are. */
export const k3sOtherReleases = decision(
  ['k3s_seen_nodes', 'k3s_server_releases', 'hostvars'],
  (vars): ServerRelease[] => {
    const own = new Set(vars.k3s_server_releases.map(({ name }) => vars.hostvars[name]!.k3s_node_name))
    const nodes = Object.values(vars.k3s_seen_nodes)
      .filter(({ metadata: { labels } }) => labels['node-role.kubernetes.io/control-plane'] !== undefined)
      .filter(({ metadata }) => !own.has(metadata.name))
      .map(({ metadata, status: { nodeInfo } }) => ({
        name: metadata.name,
        from: nodeInfo.kubeletVersion,
        to: nodeInfo.kubeletVersion,
      }))
    // Servers without an agent are not nodes, and the API may be down.
    const asked = (vars.k3s_server_versions?.results ?? []).flatMap(({ item: name, stdout }) => {
      const release = parseRelease(stdout)
      return release === null || nodes.some(({ to }) => to === release)
        ? []
        : [{ name, from: release, to: release }]
    })
    return [...nodes, ...asked]
  },
)

/** Why the version skew cannot be checked: a release is unknown. */
export const k3sUnknownReleases = decision(
  ['inventory_hostname', 'facts', 'k3s_running', 'k3s_release', 'k3s_other_releases', 'hostvars'],
  (vars): string[] => {
    const { k3s_running: from, k3s_release: to } = vars
    if (from === to) return []
    if (from === null && vars.facts.k3s.service === 'active')
      return [
        `k3s runs on ${vars.inventory_hostname}, but its release cannot be read: check k3s --version there`,
      ]
    // A new node restarts nothing, so one known server is enough.
    if (from === null && vars.k3s_other_releases.length > 0) return []
    const isListed = (host: string) => vars.k3s_upgrade_nodes?.rc === 0 && vars.hostvars[host]!.k3s_is_node
    return (vars.k3s_server_versions?.results ?? [])
      .filter(({ item, rc }) => rc !== 0 && !isListed(item))
      .map(
        ({ item }) =>
          `the release of server ${item} cannot be read: repair it, or remove it from the inventory`,
      )
  },
)

/** The configurations of this server, of another one in this run and of one that runs, to compare. */
export const k3sUpgradeSettings = decision(
  [
    'k3s_server_config',
    'k3s_servers',
    'inventory_hostname',
    'ansible_play_hosts',
    'hostvars',
    'k3s_running_files',
    'k3s_api_host',
    'k3s_upgrade_hosts',
  ],
  (vars) => {
    const other = vars.k3s_servers.find(
      (host) => host !== vars.inventory_hostname && vars.ansible_play_hosts.includes(host),
    )
    const { k3s_api_host: name, k3s_running_files: files } = vars
    return {
      wanted: vars.k3s_server_config,
      ...(other === undefined
        ? {}
        : { other: { name: other, wanted: vars.hostvars[other]!.k3s_server_config } }),
      ...(files.config === null
        ? {}
        : { running: { name, files, changes: vars.k3s_upgrade_hosts.includes(name ?? '') } }),
    }
  },
)

/** A token is the password alone, or K10, the hash of the CA, `::server:` and the password. */
const isSameToken = (given: string, ofServer: string): boolean =>
  given.startsWith('K10') ? given === ofServer : given === ofServer.replace(/^K10[^:]*::(server:)?/, '')

/** Why nodes could not join with the token of the inventory. */
export const k3sTokenProblems = decision(
  [
    'k3s_external_database',
    'k3s_token_given',
    'k3s_servers',
    'k3s_server_token_text',
    'token',
    'k3s_api_host',
  ],
  (vars): string[] => {
    const { k3s_token_given: isGiven, k3s_server_token_text: ofServer } = vars
    if (vars.k3s_external_database && !isGiven && vars.k3s_servers.length > 1)
      return ['servers with an external database need the same token: set token']
    if (ofServer === null || !isGiven || isSameToken(String(vars.token), ofServer)) return []
    return [
      `the token in the inventory is not the token of the cluster, which is on ${vars.k3s_api_host}: ` +
        'set the token of the cluster in the inventory; to change it, run token.yaml',
    ]
  },
)

/** Whether the data is saved now: this is the first server of an upgrade, and none has the new release yet. */
export const k3sUpgradeSaves = decision(
  ['inventory_hostname', 'k3s_external_database', 'k3s_server_releases', 'k3s_other_releases', 'hostvars'],
  (vars) => {
    const { k3s_server_releases: servers } = vars
    if (vars.inventory_hostname !== servers[0]?.name || vars.k3s_external_database) return false
    const target = servers.find(({ from, to }) => from !== null && from !== to)?.to
    if (target === undefined) return false
    const installed = servers.flatMap(({ name }) => {
      const { role, installed } = vars.hostvars[name]!.facts.k3s
      return role === 'server' ? [installed] : []
    })
    return ![...installed, ...vars.k3s_other_releases.map(({ from }) => from)].includes(target)
  },
)

/** The server that saves the data: a running member of etcd in this run, or the server with SQLite. */
export const k3sUpgradeSaver = decision(
  ['k3s_has_etcd', 'inventory_hostname', 'k3s_server_releases', 'hostvars'],
  (vars) => {
    if (!vars.k3s_has_etcd) return vars.inventory_hostname
    const member = vars.k3s_server_releases.find(({ name }) => {
      const host = vars.hostvars[name]!
      return host.k3s_is_voter && host.facts.k3s.service === 'active'
    })
    return member?.name ?? null
  },
)
