import { pure } from 'tsplay'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import type { Origin } from 'tsplay/roles/lib/cluster/node-record.js'
import type { Hosts, HostVars, Installed } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the other servers in the play whose service is active. */
export const kubeRunningServers = pure(
  <Distribution extends string>(input: {
    kube_distribution: Distribution
    kube_servers: Hosts
    inventory_hostname: string
    ansible_play_hosts: Hosts
    hostvars: HostVars<{ facts: Readonly<Record<NoInfer<Distribution>, Installed>> }>
  }) =>
    input.kube_servers.filter((host) => {
      if (host === input.inventory_hostname || !input.ansible_play_hosts.includes(host)) return false
      const { role, service } = input.hostvars[host]!.facts[input.kube_distribution]!
      return role === 'server' && service === 'active'
    }),
)

export const kubeUrl = pure((input: { api_endpoint: string; api_port: number }) =>
  serverUrl(String(input.api_endpoint), input.api_port),
)

/** The groups that the playbooks create during a run. */
const runGroup = /^(kube_(spare|join|leave|stay|idle|removes|hands_over|rebuilt)|k3s_new_cluster)$/

/** Returns the part of a node's record that says where its host is. */
export const kubeOrigin = pure(
  (
    cluster: string,
    host: string,
    groups: Hosts,
    given: { ansible_host?: string; ansible_port?: string | number; ansible_user?: string },
  ): Origin => ({
    cluster: String(cluster),
    login: {
      host,
      address: String(given.ansible_host ?? host),
      port: Number(given.ansible_port) || null,
      user: given.ansible_user ?? null,
      groups: groups.filter((name) => !runGroup.test(name)),
    },
  }),
)
