import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

/** Whether the inventory lets CoreDNS follow the number of nodes. */
export const kubeScalesDns = pure(
  ([first]: Hosts, hostvars: HostVars<{ cluster_dns_nodes_per_replica?: unknown }>): boolean =>
    first !== undefined && (hostvars[first]!.cluster_dns_nodes_per_replica ?? null) !== null,
)
