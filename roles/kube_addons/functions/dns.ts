import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { isUnchecked, planDns } from 'tsplay/roles/lib/objects/dns.js'

export const kubeDnsPlan = pure(planDns)

export const kubeDnsIsUnchecked = pure(isUnchecked)

/** Whether the inventory lets CoreDNS follow the number of nodes. */
export const kubeScalesDns = pure(
  ([first]: Hosts, hostvars: HostVars<{ cluster_dns_nodes_per_replica?: unknown }>): boolean =>
    first !== undefined && (hostvars[first]!.cluster_dns_nodes_per_replica ?? null) !== null,
)
