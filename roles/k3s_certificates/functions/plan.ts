import { pure } from 'tsplay'
import type { Hosts, HostVars, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Change, Phase } from 'tsplay/roles/kube_state/lib/request.js'
import type { Spec } from 'tsplay/roles/kube_state/lib/spec.js'

const restart = { action: 'restart', stops: 'service' } as const

/** Returns the phase that gives the hosts new certificates. It spares those that an interrupted run has finished. */
export const k3sRotationPhase = pure(
  (hosts: Hosts, hostvars: HostVars<{ k3s_rotation_stat: { stat: { exists: boolean } } }>): Phase => ({
    name: 'k3s-certificates',
    changes: hosts.map((host) =>
      hostvars[host]!.k3s_rotation_stat.stat.exists
        ? { host, action: 'none' }
        : { ...restart, host, note: 'new certificates' },
    ),
  }),
)

/** Returns the phases that install new CAs or a new key for service accounts. `first` restarts first. */
export const k3sCaPhases = pure(
  (
    spec: Spec,
    hosts: Hosts,
    hostvars: HostVars<{ k3s_ca_changes?: { outdated: readonly string[] } }>,
    {
      first,
      disruptive,
      newKey,
      hasCas,
    }: { first: Text; disruptive: boolean; newKey: boolean; hasCas: boolean },
  ): Phase[] => {
    const servers = spec.nodes.filter(({ server }) => server).map(({ host }) => host)
    const changeOf = (host: string): Change => {
      const isServer = servers.includes(host)
      const differs = (hostvars[host]!.k3s_ca_changes?.outdated.length ?? 0) > 0 || (isServer && newKey)
      const isCertain = differs && !(isServer && disruptive)
      const note = hasCas ? 'new CAs' : 'new key for service accounts'
      return {
        ...restart,
        host,
        ...(isCertain ? { note } : { condition: 'if it has not loaded the new files' }),
      }
    }
    const atOnce = {
      ...restart,
      exempt: 'nodes with the old and the new CAs do not trust each other',
      warning: 'restart the pods that use the API afterwards, and fetch each kubeconfig again',
    }
    return [
      { name: 'ca-all', changes: disruptive ? servers.map((host) => ({ ...atOnce, host })) : [] },
      { name: 'ca-first', changes: hosts.filter((host) => host === first).map(changeOf) },
      { name: 'ca', changes: hosts.filter((host) => host !== first).map(changeOf) },
    ]
  },
)
