import { pure } from 'tsplay'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the name or address of each node: the choice of the survey, or that of the inventory. */
export const kubeAddresses = pure(
  (
    hosts: Hosts,
    found: Readonly<Record<string, { address: string }>>,
    hostvars: HostVars<{ cluster_node_ip: Text; ansible_host?: string }>,
  ): Record<string, string> =>
    Object.fromEntries(
      hosts.map((host) => [
        host,
        found[host]?.address ?? hostvars[host]!.cluster_node_ip ?? hostvars[host]!.ansible_host ?? host,
      ]),
    ),
)
