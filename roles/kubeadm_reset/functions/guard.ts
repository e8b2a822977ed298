import { pure } from 'tsplay'
import type { Hosts, HostVars, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { ClusterInfo } from 'tsplay/roles/kubeadm_cluster/lib/cluster-info.js'
import type { HostFacts } from 'tsplay/roles/kubeadm_cluster/lib/types.js'

/** Returns an error message if the remaining cluster may still have these hosts as nodes or etcd members, otherwise null. */
export const kubeadmResetProblem = pure(
  (input: {
    kubeadm_remaining: { results?: readonly (Partial<ClusterInfo> & { answered?: boolean })[] }
    kubeadm_servers: Hosts
    ansible_play_hosts_all: Hosts
    kube_addresses: Readonly<Record<string, string>>
    hostvars: HostVars<{ kubeadm_hostname: Text; facts?: Partial<HostFacts> }>
  }): Text => {
    const { ansible_play_hosts_all: hostsToReset, kubeadm_servers: servers } = input
    const remaining = servers.filter((host) => !hostsToReset.includes(host))
    if (remaining.length === 0) return null
    const clusterInfo = input.kubeadm_remaining.results?.find(({ answered }) => answered)
    if (clusterInfo === undefined)
      return remaining.length === servers.length
        ? null
        : `none of ${remaining.join(', ')} answers, so it is unknown whether their etcd needs these servers`
    const known = [
      ...clusterInfo.nodes!.flatMap(({ name, addresses }) => [name, ...addresses]),
      ...clusterInfo.members!.flatMap(({ name, address }) => [name, address]),
    ]
    const members = hostsToReset.filter((host) => {
      const { kubeadm_hostname: name, facts } = input.hostvars[host]!
      const names = [
        facts?.kubeadm?.found?.name ?? name ?? facts?.hostname ?? host,
        ...input.kube_addresses[host]!.split(','),
      ]
      return names.some((each) => known.includes(each.toLowerCase()))
    })
    return members.length === 0
      ? null
      : `${members.join(', ')}: still a node or an etcd member of the remaining cluster. Run remove-node.yaml -e node=NAME`
  },
)
