import { isIP } from 'node:net'
import { pure } from 'tsplay'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { ClusterDocument, HostFacts } from 'tsplay/roles/lib/kubeadm/types.js'
import type { Inputs } from '../interface.js'

interface Variables {
  readonly kubeadm_etcd_group?: Text
  readonly kubeadm_cluster_config?: Partial<ClusterDocument>
  readonly cluster_node_ip?: Text
  /** The address of a host in an inventory of kubespray. */
  readonly ip?: Inputs['ip']
  readonly ansible_host?: string
}

/** Returns the separate etcd hosts with their addresses, and the mistakes in their group. */
export const kubeadmEtcdGroup = pure(
  (servers: Hosts, nodes: Hosts, groups: Readonly<Record<string, Hosts>>, hostvars: HostVars<Variables>) => {
    const none = { addresses: {} as Record<string, string>, problems: [] as string[] }
    const first = servers[0] === undefined ? undefined : hostvars[servers[0]]!
    const name = first?.kubeadm_etcd_group ?? 'etcd'
    const hosts = groups[name] ?? []
    if (!first || hosts.length === 0 || hosts.toSorted().join() === servers.toSorted().join()) return none
    const { external, local } = first.kubeadm_cluster_config?.etcd ?? {}
    if (external !== undefined) return none
    const shared = hosts.filter((host) => nodes.includes(host))
    if (shared.length > 0) {
      const problem = `the group ${name} has the nodes ${shared.join(', ')}: give it exactly the servers, or only separate hosts. To ignore it, set kubeadm_etcd_group: ''`
      return { ...none, problems: [problem] }
    }
    const addressOf = (host: string): string => {
      const given = hostvars[host]!
      return String(given.cluster_node_ip ?? given.ip ?? given.ansible_host ?? host).split(',')[0]!
    }
    const addresses = Object.fromEntries(hosts.map((host) => [host, addressOf(host)]))
    const problems = [
      ...hosts.flatMap((host) =>
        isIP(addresses[host]!) ? [] : `the etcd host ${host} needs an IP address: set cluster_node_ip`,
      ),
      ...(new Set(Object.values(addresses)).size < hosts.length
        ? [`hosts of the group ${name} have the same address`]
        : []),
      ...(local
        ? [
            `etcd.local of kubeadm_cluster_config has no effect on the hosts of the group ${name}: use kubeadm_etcd_args`,
          ]
        : []),
    ]
    return { addresses, problems }
  },
)

/** Whether a server has joined with a member of etcd. It keeps that member, whatever the group says. */
export const kubeadmJoinedStacked = pure(
  (facts: Partial<HostFacts> | null): boolean =>
    JSON.parse(facts?.kubeadm?.state.fixed ?? '{}').etcd === 'stacked',
)
