import { pure } from 'tsplay'
import type { Variables as K3sVariables } from 'tsplay/roles/k3s_cluster/interface.js'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { ServerRelease } from 'tsplay/roles/lib/k3s/types.js'
import type { PhaseName } from 'tsplay/roles/lib/state/phase-names.js'
import type { Change, Phase, Request } from 'tsplay/roles/lib/state/request.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

/** Returns what is known of the changes before the hosts are prepared: the releases, and which hosts join. */
export const k3sCheckRequest = pure(
  (
    state: State,
    hosts: Hosts,
    hostvars: HostVars<Pick<K3sVariables, 'k3s_running' | 'k3s_release'>>,
  ): Request => {
    const changes = hosts.map((host): Change => {
      const { k3s_running: from, k3s_release: to } = hostvars[host]!
      const isEmpty = state.hosts[host]?.identity?.joined === false
      return { host, action: isEmpty ? 'join' : 'none', release: to === null ? undefined : { from, to } }
    })
    return { converges: true, phases: [{ name: 'check', changes }] }
  },
)

/** Whether a server of the run gets a release that no server has yet. */
export const k3sBeginsUpgrade = pure(
  (state: State, servers: readonly ServerRelease[], others: readonly ServerRelease[]) => {
    const target = servers.find(({ from, to }) => from !== null && from !== to)?.to
    const installed = servers.map(({ name }) => state.hosts[name]).filter((host) => host?.role === 'server')
    return (
      target !== undefined &&
      ![...installed.map((host) => host!.release), ...others.map(({ from }) => from)].includes(target)
    )
  },
)

/** Returns the server that saves the data: a running etcd member of the run, or the server with SQLite. */
export const k3sSnapshotHost = pure((spec: Spec, state: State, servers: readonly ServerRelease[]): Text => {
  const members = spec.nodes.filter(({ etcd }) => etcd).map(({ host }) => host)
  const canSave = ({ name }: ServerRelease) =>
    members.length === 0 || (members.includes(name) && state.hosts[name]?.running)
  return servers.find(canSave)?.name ?? null
})

/** Returns the phases in which scale.yaml joins hosts. A host with an installation joins again, because its node does not work. */
export const k3sJoinPhases = pure(
  (
    spec: Spec,
    state: State,
    hosts: Hosts,
    hostvars: HostVars<
      Pick<K3sVariables, 'k3s_release' | 'k3s_awaits_network'> & Partial<Pick<K3sVariables, 'k3s_rejoins'>>
    >,
  ): Phase[] => {
    const changeOf = (host: string): Change => {
      const { k3s_release: to, k3s_awaits_network: withoutNetwork } = hostvars[host]!
      const { role, running, release: from } = state.hosts[host]!
      const base = { host, withoutNetwork, release: to === null ? undefined : { from: role && from, to } }
      if (role === null || hostvars[host]!.k3s_rejoins) return { ...base, action: 'join', note: to }
      return {
        ...base,
        action: running ? 'restart' : 'start',
        stops: 'service',
        condition: 'unless it only needs more time',
      }
    }
    const joining = spec.nodes.filter(({ host }) => hosts.includes(host) && state.hosts[host])
    const phase = (name: PhaseName, isServer: boolean) => ({
      name,
      changes: joining.filter(({ server }) => server === isServer).map(({ host }) => changeOf(host)),
    })
    return [phase('k3s-servers', true), phase('k3s-agents', false)]
  },
)
