import type { Settings } from '../../cluster/types.js'
import { isOn } from './read.js'

/** The flags that are false in kubespray's sample inventories (v2.23 to v2.31), beyond those that `isSwitch` matches. */
const disabledInSamples =
  `no_proxy_exclude_workers kube_webhook_token_auth kube_webhook_token_auth_url_skip_tls_verify ntp_manage_config
  unsafe_show_logs allow_unsupported_distribution_setup docker_container_storage_setup docker_dns_servers_strict docker_iptables_enabled
  kube_network_plugin_multus nodelocaldns_bind_metrics_host_ip volume_cross_zone_attachment auto_renew_certificates
  remove_anonymous_access cilium_l2announcements`.split(/\s+/)

/** The values in the sample inventories. They are compared as strings. */
const defaults: Settings = {
  ...Object.fromEntries(disabledInSamples.map((name) => [name, false])),
  loadbalancer_apiserver_port: 6443,
  loadbalancer_apiserver_healthcheck_port: 8081,
  ntp_servers: [0, 1, 2, 3].map((number) => `${number}.pool.ntp.org iburst`),
  docker_daemon_graph: '/var/lib/docker',
  docker_log_opts: '--log-opt max-size=50m --log-opt max-file=5',
  docker_bin_dir: '/usr/bin',
  docker_rpm_keepcache: 1,
  metallb_namespace: 'metallb-system',
  kube_script_dir: '/usr/local/bin/kubernetes-scripts',
  kube_manifest_dir: '/etc/kubernetes/manifests',
  kube_cert_dir: '/etc/kubernetes/ssl',
  kube_token_dir: '/etc/kubernetes/tokens',
  default_kubelet_config_dir: '/etc/kubernetes/dynamic_kubelet_dir',
  kubeadm_patches_dir: '/etc/kubernetes/patches',
  local_release_dir: '/tmp/releases',
  retry_stagger: 5,
  kube_owner: 'kube',
  kube_cert_group: 'kube-cert',
  kube_log_level: 2,
  kube_service_addresses_ipv6: 'fd85:ee78:d8a6:8607::1000/116',
  kube_pods_subnet_ipv6: 'fd85:ee78:d8a6:8607::1:0000/112',
  kube_network_node_prefix_ipv6: 120,
  kube_proxy_nodeport_addresses: '',
  ndots: 2,
  nodelocaldns_ip: '169.254.25.10',
  nodelocaldns_health_port: 9254,
  nodelocaldns_second_health_port: 9256,
  nodelocaldns_secondary_skew_seconds: 5,
  coredns_k8s_external_zone: 'k8s_external.local',
  resolvconf_mode: 'host_resolvconf',
  k8s_image_pull_policy: 'IfNotPresent',
  calico_cni_name: 'k8s-pod-network',
  calico_pool_blocksize: 26,
  ingress_publish_status_address: '',
  krew_root_dir: '/usr/local/krew',
}

/** The sample inventory has many settings for these network plugins. They are named as one. */
const otherPlugins = /^(kube_ovn|macvlan)_.*/

/** Switches that are on in kubespray, and whose feature tsplay cannot turn off. */
const alwaysOn = /^(rbac_enabled|deploy_coredns|deploy_container_engine|enable_coredns_reverse_dns_lookups)$/

const isSwitch = (name: string): boolean =>
  /^(enable|deploy)_|_enabled$/.test(name) && name !== 'enable_nat_default_gateway'

/** Splits unused variables into enabled features and changed settings. Evaluates only switches and names in `defaults`. */
export function unusedVariables(names: readonly string[], variables: Settings) {
  const textOf = (name: string) => {
    try {
      return String(variables[name])
        .trim()
        .replace(/^\[\]$/, '')
    } catch {
      // The value refers to a default of kubespray's roles, so treat it as changed by the user.
      return undefined
    }
  }
  const listed = names.map((name) => name.replace(otherPlugins, '$1_*'))
  const features = listed.filter((name) => isSwitch(name) && !alwaysOn.test(name) && isOn(textOf(name)))
  const isDefault = (name: string) =>
    name in defaults
      ? textOf(name) === String(defaults[name])
      : isSwitch(name) && textOf(name) === String(alwaysOn.test(name))
  return { features, settings: listed.filter((name) => !features.includes(name) && !isDefault(name)) }
}
