import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Reads a variable of a host, and notes it as used. */
export type Read = <Value>(name: string, fallback: Value) => Value

const isOn = (value: unknown): boolean => /^(true|yes|on|1)$/i.test(String(value))

/** Without the entries that are not set. */
const present = (settings: Settings): Settings =>
  Object.fromEntries(
    Object.entries(settings).filter(([, value]) => value !== undefined && value !== null && value !== ''),
  )

const networks: Settings = { calico: 'calico', flannel: 'flannel', cni: 'none', none: 'none' }

function component(read: Read, name: string, own: Settings = {}): Settings {
  const volumes = read<readonly Settings[]>(
    `${name.replace('controller', 'controller_manager')}_extra_volumes`,
    [],
  )
  return {
    extraArgs: { ...present(own), ...read(`kube_kubeadm_${name}_extra_args`, {}) },
    extraVolumes: volumes.map((volume) => ({ readOnly: true, ...volume })),
  }
}

/** The variables of tsplay for a host. The fallbacks are the defaults of kubespray. */
export function translate(host: string, read: Read): Settings {
  const balancer = read<{ address?: string; port?: number } | undefined>('loadbalancer_apiserver', undefined)
  const balancerName = read('apiserver_loadbalancer_domain_name', balancer?.address)
  const release = read<unknown>('kube_version', undefined)
  return present({
    distribution: 'kubeadm',
    kubeadm_version: release === undefined ? undefined : String(release),
    kubeadm_hostname: isOn(read('override_system_hostname', true))
      ? read('kube_override_hostname', host)
      : undefined,
    cluster_node_ip: read('ip', undefined),
    cluster_node_labels: read('node_labels', undefined),
    cluster_node_taints: read('node_taints', undefined),
    container_runtime: read('container_manager', undefined),
    cgroup_driver: read('kubelet_cgroup_driver', undefined),
    node_prep_swap_off: isOn(read('kubelet_fail_swap_on', true)),
    api_endpoint: balancer && balancerName,
    api_port: balancer?.port,
    kubeadm_bin_dir: read('bin_dir', undefined),
    kubeadm_listen_port: read('kube_apiserver_port', undefined),
    kubeadm_pod_network: networks[read('kube_network_plugin', 'calico')],
    kubeadm_pod_subnet: read('kube_pods_subnet', '10.233.64.0/18'),
    kubeadm_service_subnet: read('kube_service_addresses', '10.233.0.0/18'),
    kubeadm_dns_domain: read('dns_domain', read('cluster_name', undefined)),
    kubeadm_image_repository: read('kube_image_repo', undefined),
    kubeadm_encrypt_secrets: isOn(read('kube_encrypt_secret_data', false)),
    kubeadm_cluster_config: {
      apiServer: {
        ...component(read, 'apiserver', {
          'service-node-port-range': read('kube_apiserver_node_port_range', undefined),
          'event-ttl': read('event_ttl_duration', undefined),
        }),
        certSANs: [
          ...read('supplementary_addresses_in_ssl_keys', []),
          ...(balancer?.address ? [balancer.address] : []),
        ],
      },
      controllerManager: component(read, 'controller', {
        'node-cidr-mask-size': read('kube_network_node_prefix', undefined),
      }),
      scheduler: component(read, 'scheduler'),
      ...(isOn(read('kube_proxy_remove', false)) ? { proxy: { disabled: true } } : {}),
    },
    kubeadm_proxy_config: {
      mode: read('kube_proxy_mode', 'ipvs'),
      ipvs: { strictARP: isOn(read('kube_proxy_strict_arp', false)) },
    },
    kubeadm_kubelet_config: present({
      maxPods: read('kubelet_max_pods', undefined),
      failSwapOn: isOn(read('kubelet_fail_swap_on', true)),
      ...read('kubelet_config_extra_args', {}),
    }),
  })
}

/** Settings whose other values would give a different cluster than the inventory describes: the supported value, and the remedy. */
const restricted: Readonly<Record<string, readonly [string | boolean, string]>> = {
  kube_vip_enabled: [false, 'set api_vip instead'],
  ipv6_stack: [false, 'set kubeadm_pod_subnet and kubeadm_service_subnet instead'],
  enable_dual_stack_networks: [false, 'set kubeadm_pod_subnet and kubeadm_service_subnet instead'],
  kube_api_anonymous_auth: [true, 'the probes of the API server need it'],
  kube_oidc_auth: [false, 'use kube_kubeadm_apiserver_extra_args'],
  kubernetes_audit: [false, 'use kubeadm_files and kube_kubeadm_apiserver_extra_args'],
  etcd_data_dir: ['/var/lib/etcd', 'mount a disk there'],
  kube_config_dir: ['/etc/kubernetes', 'remove it'],
  dns_mode: ['coredns', 'remove it'],
}

/** The settings of a host that tsplay cannot follow. */
export function refusals(read: Read): string[] {
  const plugin = read('kube_network_plugin', 'calico')
  return [
    ...((read('kube_version', undefined) ?? read('kubeadm_version', undefined))
      ? []
      : ['kube_version is not set: set it to a release such as 1.34.3']),
    ...(plugin in networks
      ? []
      : [
          `kube_network_plugin ${plugin} is not supported: set it to cni, and install ${plugin} with cluster_charts or cluster_manifests`,
        ]),
    ...Object.entries(restricted).flatMap(([name, [supported, remedy]]) => {
      const value = read<unknown>(name, supported)
      return (typeof supported === 'boolean' ? isOn(value) : value) === supported
        ? []
        : `${name} ${value} is not supported: ${remedy}`
    }),
  ]
}
