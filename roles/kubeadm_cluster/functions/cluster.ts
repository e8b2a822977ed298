import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import type { Listener, NodePorts, Port } from 'tsplay/roles/lib/cluster/ports.js'
import type { Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import { apiVersion, argumentList } from 'tsplay/roles/lib/kubeadm/documents.js'
import type { ClusterDocument, Component, Patch } from 'tsplay/roles/lib/kubeadm/types.js'

const withArguments = (component: Component = {}, addedArgs: Settings = {}): Component => ({
  ...component,
  extraArgs: [...argumentList(addedArgs), ...argumentList(component.extraArgs)],
})

const externalEtcd = (addresses: readonly string[]) => ({
  endpoints: addresses.map((address) => serverUrl(address, 2379)).sort(),
  caFile: '/etc/kubernetes/pki/etcd/ca.crt',
  certFile: '/etc/kubernetes/pki/apiserver-etcd-client.crt',
  keyFile: '/etc/kubernetes/pki/apiserver-etcd-client.key',
})

/** Builds the ClusterConfiguration. It always sets `controlPlaneEndpoint`, which kubeadm needs to add servers. */
export const kubeadmClusterDocument = pure(
  (input: {
    kubeadm_cluster_config: Partial<ClusterDocument>
    kubeadm_url: string
    api_vip: Text
    kubeadm_pod_subnet: string
    kubeadm_service_subnet: string
    kubeadm_dns_domain: string
    kubeadm_image_repository: string
    kubeadm_encrypt_secrets: boolean
    kubeadm_etcd_addresses?: Readonly<Record<string, string>>
  }) => {
    const etcdAddresses = Object.values(input.kubeadm_etcd_addresses ?? {})
    const userConfig = input.kubeadm_cluster_config
    const encryption = { 'encryption-provider-config': '/etc/kubernetes/pki/encryption.yaml' }
    return combine(userConfig, {
      apiVersion,
      kind: 'ClusterConfiguration',
      controlPlaneEndpoint: input.kubeadm_url.slice('https://'.length),
      imageRepository: input.kubeadm_image_repository,
      networking: {
        podSubnet: input.kubeadm_pod_subnet,
        serviceSubnet: input.kubeadm_service_subnet,
        dnsDomain: input.kubeadm_dns_domain,
      },
      apiServer: {
        ...withArguments(userConfig.apiServer, input.kubeadm_encrypt_secrets ? encryption : {}),
        certSANs: [
          ...(input.api_vip === null ? [] : [input.api_vip]),
          ...(userConfig.apiServer?.certSANs ?? []),
        ],
      },
      controllerManager: withArguments(userConfig.controllerManager),
      scheduler: withArguments(userConfig.scheduler),
      ...(userConfig.etcd?.local ? { etcd: { local: withArguments(userConfig.etcd.local) } } : {}),
      ...(etcdAddresses.length > 0 ? { etcd: { external: externalEtcd(etcdAddresses) } } : {}),
    }) as ClusterDocument
  },
)

/** kubeadm only prefers to spread CoreDNS. A patch is the one change of the Deployment that an upgrade keeps. */
const spread = {
  maxSkew: 1,
  topologyKey: 'kubernetes.io/hostname',
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
  matchLabelKeys: ['pod-template-hash'],
}

/** Returns the patches of a node. Those of the user come last, and so win. */
export const kubeadmPatches = pure((patches: readonly Patch[], spreadsDns: boolean): readonly Patch[] => {
  const patch = { spec: { template: { spec: { topologySpreadConstraints: [spread] } } } }
  return spreadsDns ? [{ target: 'corednsdeployment', patch }, ...patches] : patches
})

export const kubeadmNetworks = pure(
  ({
    kubeadm_cluster_document: cluster,
    kubeadm_pod_network: network,
  }: {
    kubeadm_cluster_document: ClusterDocument
    kubeadm_pod_network: string
  }) => ({
    node_subnets: ['flannel', 'bridge'].includes(network),
    pods: cluster.networking.podSubnet.split(',').filter(Boolean),
    services: cluster.networking.serviceSubnet.split(','),
    domain: cluster.networking.dnsDomain,
    node_ports:
      cluster.apiServer.extraArgs?.findLast(({ name }) => name === 'service-node-port-range')?.value ??
      '30000-32767',
    manager_args: (cluster.controllerManager?.extraArgs ?? []).map(({ name, value }) => `${name}=${value}`),
  }),
)

const podPorts: Readonly<Record<string, Port[]>> = { flannel: ['8472/udp'], calico: ['4789/udp'] }

/** Returns the ports of a node. See https://kubernetes.io/docs/reference/networking/ports-and-protocols/ */
export const kubeadmPorts = pure(
  (input: {
    kube_is_server: boolean
    kubeadm_has_etcd: boolean
    kubeadm_listen_port: number
    kubeadm_pod_network: string
  }): NodePorts => {
    const { kube_is_server: server, kubeadm_listen_port: api } = input
    const etcd = server && input.kubeadm_has_etcd
    const pods = podPorts[input.kubeadm_pod_network] ?? []
    const listenersFor = (name: string, from: Listener['from'], ...ports: Port[]) =>
      ports.map((port) => ({ name, port, from }))
    const listeners = [
      ...(etcd
        ? [
            ...listenersFor('etcd', 'servers', '2379-2380/tcp'),
            ...listenersFor('etcd-metrics', 'host', '2381/tcp'),
          ]
        : []),
      ...(server
        ? [
            ...listenersFor('api', 'nodes', `${api}/tcp`),
            ...listenersFor('control-plane', 'host', '10257/tcp', '10259/tcp'),
          ]
        : []),
      ...listenersFor('nodes', 'nodes', '10250/tcp', ...pods),
      ...listenersFor('health', 'host', '10248/tcp', '10249/tcp', '10256/tcp'),
    ]
    const kernelModule = pods.length > 0 ? 'vxlan' : null
    return {
      server,
      etcd,
      agent: true,
      api,
      listeners,
      pod_ports: pods,
      kernel_module: kernelModule,
      vpn_networks: [],
    }
  },
)
