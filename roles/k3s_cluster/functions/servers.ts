import { pure } from 'tsplay'
import type { Variables as ClusterVariables, OwnFacts } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { HostFacts } from 'tsplay/roles/lib/k3s/types.js'
import { listOf } from 'tsplay/roles/lib/ownership/k3s/settings.js'
import type { Variables } from '../interface.js'

type Servers = HostVars<Partial<Pick<Variables, 'k3s_actual'>> & OwnFacts<HostFacts>>

/** Returns the servers that answer, or else those that have a cluster. */
export const k3sLiveServers = pure(
  (servers: Hosts, answering: Hosts, hostvars: Servers): Hosts =>
    answering.length > 0
      ? answering
      : servers.filter(
          (host) => hostvars[host]!.k3s_actual?.role === 'server' && hostvars[host]!.k3s_actual.cluster,
        ),
)

/** Returns the arguments of k3s_cluster_info that concern etcd. */
export const k3sEtcdQuery = pure((servers: Hosts, host: string, hostvars: Servers) => {
  const own = hostvars[host]!.k3s_actual
  const all = servers.map((server) => hostvars[server]!.k3s_actual)
  return {
    running: all.flatMap((k3s) => (k3s?.service === 'active' && k3s.node) || []),
    ...(own?.datastore === 'etcd' && { pki: `${own.data_dir}/server/tls` }),
  }
})

function nodeAddress(host: string, hostvars: Servers): Text {
  const { k3s_actual: k3s, kube_own_facts: facts } = hostvars[host]!
  return (
    k3s?.node_ip?.split(',')[0] ??
    facts?.network?.default_ipv4?.address ??
    facts?.network?.default_ipv6?.address ??
    null
  )
}

export const k3sNodeAddresses = pure((servers: Hosts, hostvars: Servers): string[] =>
  servers.flatMap((host) => nodeAddress(host, hostvars) ?? []),
)

/** Returns the address if the certificate of the server has it, or else the address of its node. A joining server verifies it. */
export const k3sCertifiedAddress = pure((address: string, server: string, hostvars: Servers): string => {
  const { settings = {}, node } = hostvars[server]!.k3s_actual ?? {}
  const names = [
    node,
    ...['tls-san', 'node-external-ip', 'advertise-address'].flatMap((key) => listOf(settings[key])),
  ]
  return names.includes(address) ? address : (nodeAddress(server, hostvars) ?? address)
})

/** Returns `api_endpoint`, unless it names a server that is not among `live` while another one is. */
export const k3sLiveEndpoint = pure(
  (
    input: Pick<ClusterVariables, 'kube_endpoint_server' | 'kube_addresses'> & { api_endpoint: string },
    live: Hosts,
  ): { address: string; server: Text } => {
    const { kube_endpoint_server: named, api_endpoint: address } = input
    if (named === null || live.length === 0) return { address, server: null }
    if (live.includes(named)) return { address, server: named }
    return { address: input.kube_addresses[live[0]!]!.split(',')[0]!, server: live[0]! }
  },
)
