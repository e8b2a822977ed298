import { pure } from 'tsplay'
import type { Results as PlanResults } from 'tsplay/roles/kube_plan/interface.js'
import type { Results as RemovalResults } from 'tsplay/roles/kube_remove/interface.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

type Watched = HostVars<
  Partial<Pick<PlanResults, 'kube_available'> & Pick<RemovalResults, 'kube_removed_nodes'>>
>

/** Returns the workloads that were available before the first drain or reboot of the run, and the hosts that can check them. */
export const kubeWatch = pure((hosts: Hosts, hostvars: Watched) => {
  const available = hosts.map((host) => hostvars[host]!.kube_available).find(Boolean) ?? []
  const removed = new Set(
    hosts.flatMap((host) => hostvars[host]!.kube_removed_nodes ?? []).map(({ host }) => host),
  )
  return {
    hosts: available.length > 0 ? hosts.filter((host) => !removed.has(host)) : [],
    expected: available.map((name) => ({ name, ready: 1 })),
    removal: removed.size > 0,
  }
})
