import { pure } from 'tsplay'
import { oldestFirst } from 'tsplay/roles/kube_cluster/lib/releases.js'
import type { Hosts, HostVars, LoopResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { HostFacts } from '../lib/types.js'
import { parseRelease } from '../lib/version.js'

/** Returns the newest release of `k3s_channel`, or null if the channel is unknown or has not been looked up yet. */
export const k3sChannelRelease = pure(
  (input: {
    k3s_channel: Text
    k3s_channels?: { json?: { data?: readonly { id: string; latest?: string }[] } }
  }) => input.k3s_channels?.json?.data?.find(({ id }) => id === input.k3s_channel)?.latest ?? null,
)

/** Returns the servers that keep their release, because --limit excludes them or scale.yaml is only adding other hosts. */
export const k3sUnchangedServers = pure(
  (input: { k3s_servers: Hosts; groups: Readonly<Record<string, Hosts>>; ansible_play_hosts_all: Hosts }) => {
    const changing = input.groups.kube_join ?? input.ansible_play_hosts_all
    return input.k3s_servers.filter((host) => !changing.includes(host))
  },
)

/** Returns the release that a joining node inherits, or null if the channel or the installed release applies instead. */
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
    // scale.yaml rejoins a node that is not Ready, and must not upgrade it in the process.
    if (role !== null && installed !== null) return input.groups.kube_join === undefined ? null : installed
    const unchanged = (input.k3s_server_versions?.results ?? []).flatMap(
      ({ stdout }) => parseRelease(stdout) ?? [],
    )
    // With a channel, the servers in this run move to the channel's release, so their installed releases are ignored.
    const others = (input.k3s_channel === null ? input.k3s_servers : []).flatMap((host) => {
      const k3s = input.hostvars[host]!.kube_own_facts?.k3s
      return k3s?.role === 'server' ? (k3s.installed ?? []) : []
    })
    return oldestFirst([...unchanged, ...others])[0] ?? null
  },
)
