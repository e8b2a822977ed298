import { pure } from 'tsplay'
import { oldestFirst } from 'tsplay/roles/kube_cluster/lib/releases.js'
import type { Hosts, HostVars, LoopResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { HostFacts } from '../lib/types.js'
import { parseRelease } from '../lib/version.js'

/** The newest release of `k3s_channel`; `null` before the lookup, and for an unknown channel. */
export const k3sChannelRelease = pure(
  (input: {
    k3s_channel: Text
    k3s_channels?: { json?: { data?: readonly { id: string; latest?: string }[] } }
  }) => input.k3s_channels?.json?.data?.find(({ id }) => id === input.k3s_channel)?.latest ?? null,
)

/** Servers that keep their release: --limit excludes them, or scale.yaml only joins other hosts. */
export const k3sUnchangedServers = pure(
  (input: { k3s_servers: Hosts; groups: Readonly<Record<string, Hosts>>; ansible_play_hosts_all: Hosts }) => {
    const changing = input.groups.kube_join ?? input.ansible_play_hosts_all
    return input.k3s_servers.filter((host) => !changing.includes(host))
  },
)

/** The release that a joining node takes from the cluster; `null` if the channel or its own installation decides. */
export const k3sInheritedRelease = pure(
  (input: {
    facts: HostFacts
    groups: Readonly<Record<string, Hosts>>
    k3s_channel: Text
    k3s_servers: Hosts
    hostvars: HostVars<{ kube_own_facts: HostFacts | null }>
    k3s_server_versions?: LoopResult<string>
  }) => {
    const { role, installed } = input.facts.k3s
    // scale.yaml joins a node again if it is not Ready, and must not upgrade it.
    if (role !== null && installed !== null) return input.groups.kube_join === undefined ? null : installed
    const unchanged = (input.k3s_server_versions?.results ?? []).flatMap(
      ({ stdout }) => parseRelease(stdout) ?? [],
    )
    // With a channel, the servers of this run get its release, too.
    const others = (input.k3s_channel === null ? input.k3s_servers : []).flatMap((host) => {
      const k3s = input.hostvars[host]!.kube_own_facts?.k3s
      return k3s?.role === 'server' ? (k3s.installed ?? []) : []
    })
    return oldestFirst([...unchanged, ...others])[0] ?? null
  },
)
