import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { policySupport, type Queues } from 'tsplay/roles/lib/kubeadm/network-policies.js'
import type { HostFacts } from 'tsplay/roles/lib/kubeadm/types.js'

type Facts = HostVars<{ facts?: Partial<HostFacts> }>

export const queuesOf = (hosts: Hosts, hostvars: Facts): Queues =>
  Object.fromEntries(hosts.map((host) => [host, hostvars[host]!.facts?.kubeadm?.policy_queue]))

/** Returns the argument `policy_support` of kube_objects. */
export const kubeadmPolicySupport = pure(
  (network: string, hasEnforcer: boolean, hosts: Hosts, hostvars: Facts) =>
    network === 'calico' ? null : policySupport(network, hasEnforcer, queuesOf(hosts, hostvars)),
)
