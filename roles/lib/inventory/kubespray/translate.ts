import type { Settings } from '../../cluster/types.js'
import {
  audit,
  ciliumChart,
  ciliumReplacesProxy,
  proxyEnvironment,
  usesCilium,
  virtualAddress,
} from './features.js'
import { isOn, present, type Read } from './read.js'

export const networks: Settings = {
  calico: 'calico',
  flannel: 'flannel',
  cilium: 'none',
  cni: 'none',
  none: 'none',
}

function component(
  read: Read,
  name: string,
  addedArgs: Settings = {},
  addedVolumes: readonly Settings[] = [],
): Settings {
  const volumes = read<readonly Settings[]>(
    `${name.replace('controller', 'controller_manager')}_extra_volumes`,
    [],
  )
  return {
    extraArgs: { ...present(addedArgs), ...read(`kube_kubeadm_${name}_extra_args`, {}) },
    extraVolumes: [...addedVolumes, ...volumes].map(({ writable, ...volume }) => ({
      readOnly: !isOn(writable),
      ...volume,
    })),
  }
}

/** Translates the kubespray variables of a host to tsplay variables. The fallback values are kubespray's defaults. */
export function translate(host: string, read: Read): Settings {
  const configuredBalancer = read<{ address?: string; port?: number } | undefined>(
    'loadbalancer_apiserver',
    undefined,
  )
  const address = virtualAddress(read)
  // Ignore the configured port with a virtual IP, because HAProxy cannot share a port with the API server.
  const balancer: typeof configuredBalancer = address === undefined ? configuredBalancer : { address }
  const auditSettings = audit(read)
  const etcdDir = read<string>('etcd_data_dir', '/var/lib/etcd')
  const vxlanMode = read<string>('calico_vxlan_mode', 'Always')
  const balancerName = balancer && read('apiserver_loadbalancer_domain_name', balancer.address)
  const release = read<unknown>('kube_version', undefined)
  const encrypts = read<unknown>('kube_encrypt_secret_data', undefined)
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
    extra_install_envs: proxyEnvironment(read),
    api_vip: address,
    api_endpoint: balancerName,
    api_port: balancer?.port,
    kubeadm_bin_dir: read('bin_dir', undefined),
    kubeadm_listen_port: read('kube_apiserver_port', undefined),
    kubeadm_pod_network: networks[read('kube_network_plugin', 'calico')],
    kubeadm_calico_vxlan_mode: vxlanMode === 'CrossSubnet' ? vxlanMode : 'Always',
    cluster_charts: usesCilium(read) ? [ciliumChart(read)] : undefined,
    kubeadm_files: auditSettings.files,
    kubeadm_pod_subnet: read('kube_pods_subnet', '10.233.64.0/18'),
    kubeadm_service_subnet: read('kube_service_addresses', '10.233.0.0/18'),
    kubeadm_dns_domain: read('dns_domain', read('cluster_name', undefined)),
    kubeadm_image_repository: read('kubeadm_image_repo', read('kube_image_repo', undefined)),
    kubeadm_encrypt_secrets: encrypts === undefined ? undefined : isOn(encrypts),
    kubeadm_cluster_config: {
      apiServer: {
        ...component(
          read,
          'apiserver',
          {
            'service-node-port-range': read('kube_apiserver_node_port_range', undefined),
            'event-ttl': read('event_ttl_duration', undefined),
            ...auditSettings.args,
          },
          auditSettings.volumes,
        ),
        certSANs: [
          ...read('supplementary_addresses_in_ssl_keys', []),
          ...(balancer?.address ? [balancer.address] : []),
        ],
      },
      controllerManager: component(read, 'controller', {
        'node-cidr-mask-size': read('kube_network_node_prefix', undefined),
      }),
      scheduler: component(read, 'scheduler'),
      ...(etcdDir === '/var/lib/etcd' ? {} : { etcd: { local: { dataDir: etcdDir } } }),
      ...(isOn(read('kube_proxy_remove', false)) || ciliumReplacesProxy(read)
        ? { proxy: { disabled: true } }
        : {}),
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
