import { oldestFirst, parseRelease } from '../upgrade/releases.js'
import { decision } from './decision.js'

/** The newest release of `k3s_channel`; `null` before the lookup, and for an unknown channel. */
export const k3sChannelRelease = decision(
  ['k3s_channel'],
  (vars) => vars.k3s_channels?.json?.data?.find(({ id }) => id === vars.k3s_channel)?.latest ?? null,
)

/** The release to run: the requested one, that of the servers, that of the channel, or the installed one. */
export const k3sRelease = decision(
  ['k3s_version', 'k3s_channel', 'facts'],
  (vars) =>
    vars.k3s_version ??
    vars.k3s_inherited_release ??
    k3sChannelRelease(vars) ??
    vars.facts.k3s.installed ??
    null,
)

/** Servers that keep their release: --limit excludes them, or scale.yaml only joins other hosts. */
export const k3sUnchangedServers = decision(['k3s_servers', 'groups', 'ansible_play_hosts_all'], (vars) => {
  const changing = vars.groups.k3s_join ?? vars.ansible_play_hosts_all
  return vars.k3s_servers.filter((host) => !changing.includes(host))
})

/** The release that a joining node takes from the cluster; `null` if the channel or its own installation decides. */
export const k3sInheritedRelease = decision(
  ['facts', 'groups', 'k3s_channel', 'k3s_servers', 'hostvars'],
  (vars) => {
    const { role, installed } = vars.facts.k3s
    // scale.yaml joins a node again if it is not Ready, and must not upgrade it.
    if (role !== null && installed !== null) return vars.groups.k3s_join === undefined ? null : installed
    const unchanged = (vars.k3s_server_versions?.results ?? []).flatMap(
      ({ stdout }) => parseRelease(stdout) ?? [],
    )
    // With a channel, the servers of this run get its release, too.
    const others = (vars.k3s_channel === null ? vars.k3s_servers : []).flatMap((host) => {
      const k3s = vars.hostvars[host]!.k3s_own_facts?.k3s
      return k3s?.role === 'server' ? (k3s.installed ?? []) : []
    })
    return oldestFirst([...unchanged, ...others])[0] ?? null
  },
)
