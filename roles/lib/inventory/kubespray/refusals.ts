import type { Settings } from '../../cluster/types.js'
import { usesCilium, virtualAddress } from './features.js'
import { isOn, type Read } from './read.js'
import { networks } from './translate.js'

/** Settings with only one supported value, as [value, remedy]. Ignoring another value would create the wrong cluster. */
const restricted: Readonly<Record<string, readonly [string | boolean, string]>> = {
  ipv6_stack: [false, 'set kubeadm_pod_subnet and kubeadm_service_subnet instead'],
  enable_dual_stack_networks: [false, 'set kubeadm_pod_subnet and kubeadm_service_subnet instead'],
  kube_api_anonymous_auth: [true, 'the probes of the API server need it'],
  kube_oidc_auth: [false, 'use kube_kubeadm_apiserver_extra_args'],
  kube_config_dir: ['/etc/kubernetes', 'remove it'],
  dns_mode: ['coredns', 'remove it'],
}

/** Finds kubespray features that would be lost because a tsplay variable overrides the translated value. */
function conflicts(read: Read): (string | false)[] {
  const has = (name: string) => read<unknown>(name, undefined) !== undefined
  const charts = read<readonly Settings[] | undefined>('cluster_charts', undefined)
  return [
    isOn(read('kubernetes_audit', false)) &&
      (has('kubeadm_files') || has('kubeadm_cluster_config')) &&
      'kubernetes_audit cannot be combined with kubeadm_files or kubeadm_cluster_config: turn it off, and set the policy and the flags there',
    read('etcd_data_dir', '/var/lib/etcd') !== '/var/lib/etcd' &&
      has('kubeadm_cluster_config') &&
      'etcd_data_dir cannot be combined with kubeadm_cluster_config: remove it, and set etcd.local.dataDir there',
    usesCilium(read) &&
      charts?.every(({ name }) => name !== 'cilium') === true &&
      'cluster_charts replaces the chart of Cilium: add a chart with the name cilium to it',
  ]
}

/** Returns an error message for each setting of a host that tsplay does not support. */
export function refusals(read: Read): string[] {
  const plugin = read('kube_network_plugin', 'calico')
  return [
    !(read('kube_version', undefined) ?? read('kubeadm_version', undefined)) &&
      'kube_version is not set: set it to a version such as 1.37.1',
    !(plugin in networks) &&
      `kube_network_plugin ${plugin} is not supported: set it to cni, and install ${plugin} with cluster_charts or cluster_manifests`,
    isOn(read<Settings>('kubeadm_patches', {}).enabled) &&
      'kubeadm_patches with source_dir is not supported: make it a list of the patches, each with target, type and patch',
    virtualAddress(read) !== undefined &&
      isOn(read('kube_vip_bgp_enabled', false)) &&
      'kube_vip_bgp_enabled is not supported: turn it off if the address is in the subnet of the servers, or use a load balancer',
    ...conflicts(read),
    ...Object.entries(restricted).map(([name, [supported, remedy]]) => {
      const value = read<unknown>(name, supported)
      const isSupported = (typeof supported === 'boolean' ? isOn(value) : value) === supported
      return !isSupported && `${name} ${value} is not supported: ${remedy}`
    }),
  ].filter((problem) => problem !== false)
}

/** Returns a warning for each setting that tsplay implements differently from kubespray. */
export function differences(read: Read, hasEtcdHosts = false): string[] {
  const etcd = read<string>('etcd_deployment_type', 'host')
  const address = virtualAddress(read)
  return [
    etcd !== (hasEtcdHosts ? 'host' : 'kubeadm') &&
      `etcd_deployment_type ${etcd} has no effect: etcd runs ${hasEtcdHosts ? 'as a service of its hosts' : 'in static pods on the servers'}`,
    address !== undefined &&
      `keepalived holds ${address} instead of kube-vip, and the API has the port 8443 there`,
    address === undefined &&
      isOn(read('kube_vip_enabled', false)) &&
      'kube_vip_enabled has no effect without kube_vip_controlplane_enabled and kube_vip_address',
    isOn(read('kubernetes_audit', false)) &&
      !read('audit_policy_custom_rules', '') &&
      'the audit log has no bodies of requests: set audit_policy_custom_rules to log them',
    read<string>('calico_vxlan_mode', '') === 'Never' &&
      'calico_vxlan_mode Never has no effect: Calico uses VXLAN',
  ].filter((difference) => difference !== false)
}
