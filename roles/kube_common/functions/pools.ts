import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { NamedGroups } from '../interface.js'

/** Collects the pool sizes. `cluster_pool_sizes` may be set for the whole cluster or on individual pools. */
export const kubePoolSizes = pure(
  (input: {
    groups: Readonly<Record<string, Hosts>>
    hostvars: HostVars<{ cluster_pool_sizes?: Readonly<Record<string, unknown>> | null }>
    server_group: string
    agent_group: string
  }) => {
    const declared = [input.server_group, input.agent_group]
      .flatMap((group) => input.groups[group] ?? [])
      .flatMap((host) => Object.entries(input.hostvars[host]!.cluster_pool_sizes ?? {}))
    return [...new Map(declared.map(([pool, size]) => [`${pool}=${size}`, { pool, size }])).values()]
  },
)

/** Returns the nodes that remain. A replaced node is in both groups: it stays while its successors join, then leaves. */
export const kubeStaying = pure(({ groups }: { groups: NamedGroups }) => {
  const leaving = new Set(groups.kube_leave)
  return (groups.kube_stay ?? []).filter((host) => !leaving.has(host))
})
