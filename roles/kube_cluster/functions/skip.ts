import { pure } from 'tsplay'
import { bool } from 'tsplay/kit'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { Results as OwnershipResults } from '../interface.js'

/** Returns those of the hosts on which no SSH server has answered the survey. */
export const kubeSilentHosts = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<{ kube_installation?: Partial<OwnershipResults['kube_installation']> }>,
  ): Hosts => hosts.filter((host) => hostvars[host]!.kube_installation?.no_answer),
)

/** Returns the hosts that a listing reads. If none answers, it must fail on them. */
export const kubeListedHosts = pure((...[hosts, hostvars]: Parameters<typeof kubeSilentHosts>): Hosts => {
  const silent = kubeSilentHosts(hosts, hostvars)
  return silent.length === hosts.length ? hosts : hosts.filter((host) => !silent.includes(host))
})

/** Returns those of the hosts that the user lets a run skip. */
export const kubeSkippableHosts = pure(
  (hosts: Hosts, hostvars: HostVars<{ cluster_skip_unreachable?: boolean }>): Hosts =>
    hosts.filter((host) => bool.safeParse(hostvars[host]!.cluster_skip_unreachable).data),
)
