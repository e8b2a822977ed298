import { pure } from 'tsplay'
import { certificateExpiry } from 'tsplay/roles/lib/cluster/certificates.js'
import type { Hosts, HostVars, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import { healthyFirst } from 'tsplay/roles/lib/k3s/power-order.js'
import type { Change, Phase } from 'tsplay/roles/lib/state/request.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'

const restart = { action: 'restart', stops: 'service' } as const

export const k3sHealthyFirst = pure(healthyFirst)

interface Marker {
  readonly stat: { readonly size?: number }
}

/** Whether an interrupted run has finished with this host. Its marker is empty then, and has a word while the rotation runs. */
export const k3sHasRotated = pure(({ stat }: Marker): boolean => stat.size === 0)

interface RotationVars {
  k3s_rotation_stat: Marker
  k3s_certificate_files?: TaskResult
  facts: { time: { epoch: number } }
}

/** Returns the phase that gives the hosts new certificates. It spares those that an interrupted run has finished. */
export const k3sRotationPhase = pure(
  (hosts: Hosts, hostvars: HostVars<RotationVars>, servers: Hosts = [], answering: Hosts = []): Phase => {
    const hasExpired = (host: string): boolean => {
      const { k3s_certificate_files: files, facts } = hostvars[host]!
      const rows = certificateExpiry([{ host, text: files?.stdout ?? '' }], facts.time.epoch * 1000)
      return rows.some(({ days, isCa }) => days < 0 && !isCa)
    }
    const isDown = answering.length === 0 && hosts.some((host) => servers.includes(host) && hasExpired(host))
    const exempt = 'servers with expired certificates cannot regain the quorum one at a time'
    return {
      name: 'k3s-certificates',
      changes: hosts.map((host) =>
        k3sHasRotated(hostvars[host]!.k3s_rotation_stat)
          ? { host, action: 'none' }
          : {
              ...restart,
              host,
              note: 'new certificates',
              ...(isDown && servers.includes(host) && { exempt }),
            },
      ),
    }
  },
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
