import { pure } from 'tsplay'
import type { Variables as ClusterVariables } from 'tsplay/roles/kube_common/interface.js'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'

interface Endpoint {
  readonly address: string
  readonly port: number | string
}

const urlOf = ({ address, port }: Endpoint): string => serverUrl(String(address), String(port))

/**
 * Returns the URL through which a node joins: `api_endpoint`, or a live server if it names one that is down.
 * A node that has joined through a server keeps that URL while the server is in the inventory, because a change needs a
 * restart. If `api_endpoint` is a load balancer or a virtual address, all nodes change to it.
 * @param etcd the endpoint to use instead
 * @param server for a server: whether it joins again, and the node addresses of all servers
 */
export const k3sJoin = pure(
  (
    input: Pick<ClusterVariables, 'kube_endpoint_server' | 'kube_server_names'> & {
      /** Default: `api_endpoint`. */
      k3s_join_address: string
      api_port: number | string
      facts: { k3s: { server?: Text } }
    },
    etcd: Endpoint | null,
    server: { isFresh?: boolean; addresses?: readonly string[] } = {},
  ): { url: string; isKept: boolean } => {
    const endpoint = etcd ?? { address: input.k3s_join_address, port: input.api_port }
    const isServer = etcd !== null || input.kube_endpoint_server !== null
    const names = [...Object.values(input.kube_server_names).flat(), ...(server.addresses ?? [])]
    const kept = (isServer && !server.isFresh ? names : [])
      .map((address) => urlOf({ address, port: endpoint.port }))
      .find((url) => url === input.facts.k3s.server)
    return { url: kept ?? urlOf(endpoint), isKept: kept !== undefined }
  },
)

/** Returns another server that has a datastore, preferring a running one. Falls back to the first server. */
export const k3sEtcdHost = pure(
  (input: {
    kube_running_servers: Hosts
    k3s_servers: Hosts
    inventory_hostname: string
    hostvars: HostVars<{ k3s_server_role: string }>
    k3s_first_server: string
  }) =>
    [...input.kube_running_servers, ...input.k3s_servers].find(
      (host) =>
        host !== input.inventory_hostname && input.hostvars[host]!.k3s_server_role !== 'control-plane',
    ) ?? input.k3s_first_server,
)

/** If the cluster has etcd-only servers, a server joins through an etcd member, because the API starts later. */
export const k3sEtcdEndpoint = pure(
  (
    input: Parameters<typeof k3sEtcdHost>[0] &
      Pick<ClusterVariables, 'kube_addresses'> & { k3s_api_servers: Hosts; k3s_listen_port: number },
  ): Endpoint | null =>
    input.k3s_api_servers.length < input.k3s_servers.length
      ? { address: input.kube_addresses[k3sEtcdHost(input)]!, port: input.k3s_listen_port }
      : null,
)
