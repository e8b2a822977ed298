import { sha256 } from 'tsplay/kit'
import { controllerInputs } from './controllers.js'
import { addressOf, etcdDirOf, kubeletFiles } from './documents.js'
import type { NodeSettings, NodeState } from './types.js'

/** A JSON replacer that sorts keys, so that reordering keys in the inventory does not restart a server. */
const sorted = (_key: string, value: unknown): unknown =>
  value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value

const digest = (...parts: readonly unknown[]): string => sha256(JSON.stringify(parts, sorted)).slice(0, 16)

/** Returns the settings that cannot change after a node has joined, keyed by variable name. */
export function fixedSettings(node: NodeSettings): Record<string, string> {
  const { networking, controlPlaneEndpoint, etcd } = node.cluster
  const clusterSettings = {
    kubeadm_pod_subnet: networking.podSubnet,
    kubeadm_service_subnet: networking.serviceSubnet,
    kubeadm_dns_domain: networking.dnsDomain,
    kubeadm_pod_network: node.network,
    kubeadm_advertise_address: addressOf(node),
    kubeadm_listen_port: String(node.port),
    kubeadm_encrypt_secrets: String(node.encrypts),
    etcd: etcd?.external === undefined ? 'stacked' : 'external',
  }
  return {
    api_endpoint: controlPlaneEndpoint,
    role: node.server ? 'server' : 'agent',
    kubeadm_hostname: node.name,
    // The stored key keeps the former name of cluster_node_ip.
    k3s_node_ip: node.addresses,
    container_runtime: node.socket,
    kubeadm_install: node.install,
    ...(node.externalCa && { kubeadm_external_ca: 'true' }),
    ...(node.server ? clusterSettings : {}),
  }
}

/** The patch targets that are objects in the cluster, not files on a node. */
export const addonTargets = /^(corednsdeployment|kubeproxydaemonset)$/

/** Returns the state that a node records once all inventory settings are applied. */
export function wantedState(node: NodeSettings): NodeState {
  const { cluster, files, proxy } = node
  const patchesOf = (target: RegExp) => node.patches.filter((patch) => target.test(patch.target))
  const texts = kubeletFiles(node).map(({ content }) => content)
  return {
    role: node.server ? 'server' : 'agent',
    joined: 'yes',
    fixed: JSON.stringify(fixedSettings(node)),
    etcd_dir: etcdDirOf(cluster),
    release: node.release,
    api_release: node.release,
    driver: node.driver,
    kubelet: sha256(texts.join('')),
    kubelet_patches: digest(patchesOf(/^kubeletconfiguration$/)),
    control_plane: digest(cluster, files, patchesOf(/^(kube-|etcd)/)),
    etcd: digest(cluster.etcd, cluster.imageRepository, patchesOf(/^etcd$/)),
    mounted: digest(files, cluster.apiServer.certSANs),
    cluster: digest(cluster, proxy, patchesOf(addonTargets)),
    proxy: digest(proxy),
    dns_addon: digest(cluster.dns, cluster.imageRepository, patchesOf(/^corednsdeployment$/)),
    proxy_addon: digest(cluster.proxy, cluster.imageRepository, proxy, patchesOf(/^kubeproxydaemonset$/)),
    ...Object.fromEntries(controllerInputs(node).map(({ key, inputs }) => [key, digest(...inputs)])),
  }
}
