import { pure } from 'tsplay'
import { commandText, type Reason, wrongSetting } from 'tsplay/kit'
import type { Variables as K3sVariables } from 'tsplay/roles/k3s_cluster/interface.js'
import type { Hosts, HostVars, Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { HostFacts, ServerRelease } from 'tsplay/roles/lib/k3s/types.js'
import { neededKubeletArgs } from 'tsplay/roles/lib/k3s/upgrade/cgroup-v1.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'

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
    hostvars: HostVars<Pick<K3sVariables, 'k3s_running' | 'k3s_release'>>
  }): ServerRelease[] =>
    input.k3s_servers
      .filter((host) => input.k3s_upgrade_hosts.includes(host))
      .map((host) => {
        const { k3s_running: from, k3s_release: to } = input.hostvars[host]!
        return { name: host, from, to }
      })
      .filter(({ to }) => to !== null),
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
  }): Reason[] => {
    const { k3s_token_given: isGiven, k3s_server_token_text: ofServer } = input
    if (input.k3s_external_database && !isGiven && input.k3s_servers.length > 1)
      return ['servers with an external database need the same token: set token']
    if (ofServer === null || !isGiven || isSameToken(String(input.token), ofServer)) return []
    return [
      wrongSetting(
        'token',
        `the token in the inventory is not the token of the cluster, which is on ${input.k3s_api_host}`,
        `To change the token of the cluster, run ${commandText('token')}`,
        'Otherwise remove this setting, or set the token of the cluster',
      ),
    ]
  },
)

export const k3sNeededKubeletArgs = pure(neededKubeletArgs)
