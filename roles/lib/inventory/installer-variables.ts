import { isKubesprayVariable, translatedNames } from './kubespray/variables.js'

/** Variables of other installers that are the default of one of ours, and have its type. */
export const equivalents: ReadonlyMap<string, string> = new Map([
  ['k3s_token', 'token'],
  ['k3s_control_token', 'token'],
  ['k3s_server', 'server_config_yaml'],
  ['k3s_agent', 'agent_config_yaml'],
  ['k3s_node_ip', 'cluster_node_ip'],
  ['k3s_install_dir', 'k3s_bin_dir'],
  ['proxy_env', 'extra_install_envs'],
])

/** Variables that roles/k3s_cluster converts. */
export const converted =
  `k3s_release_version k3s_registration_address master_ip k3s_service_env_vars k3s_registries
  custom_registries custom_registries_yaml`.split(/\s+/)

export interface Unsupported {
  /** What to use in tsplay. */
  readonly instead: string
  /** The values, as text, with which the other installer does what tsplay does. */
  readonly harmless: readonly string[]
}

/** @param names each name can have harmless values: `name=a|b` */
const entries = (names: string, instead: string) =>
  names.split(/\s+/).map((entry) => {
    const [name, values] = entry.split('=')
    return [name!, { instead, harmless: values?.split('|') ?? [] }] as const
  })

const network = 'flannel-backend: none in server_config_yaml, and the network plugin in cluster_charts'

/** The variables of techno-tim's k3s-ansible whose names users may also have chosen for their own. */
export const commonNames: ReadonlyMap<string, Unsupported> = new Map([
  ...entries('system_timezone', 'a task with the module timezone'),
  ...entries('flannel_iface', 'flannel-iface in server_config_yaml and agent_config_yaml'),
  ...entries('cluster_cidr', 'cluster-cidr in server_config_yaml'),
  ...entries('extra_args server_init_args', 'extra_server_args and extra_agent_args'),
  ...entries('retry_count', 'cluster_timeout_factor'),
  ...entries('custom_reboot_command secure_path state=present', 'your own tasks'),
  ...entries('bpf_lb_algorithm bpf_lb_mode enable_bpf_masquerade kube_proxy_replacement', network),
])

/** The other variables of techno-tim's k3s-ansible that have no effect. */
export const technoTim: ReadonlyMap<string, Unsupported> = new Map([
  ...entries(
    `apiserver_endpoint kube_vip_arp kube_vip_iface kube_vip_tag_version kube_vip_cloud_provider_tag_version
    kube_vip_lb_ip_range kube_vip_bgp=false kube_vip_bgp_routerid kube_vip_bgp_as kube_vip_bgp_peeraddress
    kube_vip_bgp_peeras kube_vip_bgp_peers kube_vip_bgp_peers_groups`,
    'api_vip, or api_endpoint with a manifest of kube-vip in extra_manifests',
  ),
  ...entries(
    `metal_lb_type metal_lb_mode metal_lb_ip_range metal_lb_speaker_tag_version metal_lb_controller_tag_version
    metal_lb_available_timeout metal_lb_bgp_my_asn metal_lb_bgp_peer_asn metal_lb_bgp_peer_address`,
    'the ServiceLB of k3s, or MetalLB in cluster_charts, as in the example inventories/gitops.yaml',
  ),
  ...entries(
    `calico_iface calico_ebpf calico_tag calico_encapsulation cilium_iface cilium_mode cilium_tag cilium_hubble cilium_bgp
    cilium_bgp_my_asn cilium_bgp_peer_asn cilium_bgp_peer_address cilium_bgp_lb_cidr cilium_bgp_neighbors
    cilium_bgp_neighbors_groups`,
    network,
  ),
  ...entries('k3s_master_taint=false', 'cluster_node_taints'),
  ...entries('k3s_kubectl_binary', 'k3s_bin_dir'),
  ...entries('group_name_master', 'server_group'),
  ...entries('proxmox_lxc_configure=false proxmox_lxc_ssh_user proxmox_lxc_ct_ids', 'your own tasks'),
])

/** The variables of PyratLabs' role, and of older releases of k3s-ansible, that have no effect. */
export const otherInstallers: ReadonlyMap<string, Unsupported> = new Map([
  ...entries('k3s_state=installed|started', 'the commands stop, start, prepare and reset'),
  ...entries('k3s_start_on_boot=true', 'the command stop; k3s always starts at boot'),
  ...entries('k3s_control_node k3s_primary_control_node', 'the group server'),
  ...entries('k3s_build_cluster=true', 'one inventory for each cluster'),
  ...entries(
    'k3s_etcd_datastore',
    'cluster-init: true in server_config_yaml; several servers always use etcd',
  ),
  ...entries('k3s_airgap=false', 'airgap_dir'),
  ...entries('k3s_github_url=https://github.com/k3s-io/k3s', 'k3s_mirror'),
  ...entries('k3s_api_url=https://update.k3s.io', 'k3s_channel_url'),
  ...entries('k3s_service_env_file=false', 'extra_service_envs'),
  ...entries(
    `k3s_server_manifests_templates= k3s_server_manifests_urls= k3s_server_pod_manifests_templates=
    k3s_server_pod_manifests_urls=`,
    'cluster_manifests or extra_manifests',
  ),
  ...entries(
    `k3s_config_file=/etc/rancher/k3s/config.yaml k3s_config_yaml_d_dir=/etc/rancher/k3s/config.yaml.d
    k3s_server_config_yaml_d_files= k3s_agent_config_yaml_d_files= k3s_debug=false`,
    'server_config_yaml and agent_config_yaml',
  ),
  ...entries(
    `k3s_service_requires= k3s_service_wants= k3s_service_before= k3s_service_after= k3s_service_exec_start_pre_vars=
    k3s_service_cpu_limit k3s_service_memory_limit`,
    'a drop-in of the systemd unit',
  ),
  ...entries(
    'k3s_skip_validation=false k3s_skip_env_checks=false k3s_skip_post_checks=false',
    'preflight_skip',
  ),
  ...entries(
    'k3s_use_experimental=true|false k3s_use_unsupported_config=true|false k3s_install_hard_links=true|false k3s_become=true',
    'nothing: tsplay needs no such switch',
  ),
  ...entries(
    'k3s_wait_ready=true|false k3s_server_wait_etcd_voters=true|false',
    'nothing: tsplay always waits for its nodes',
  ),
  ...entries('copy_kubeconfig', 'kubeconfig, the path of a file on your machine'),
])

/** Whether the name belongs to another installer, so that it is no misspelt name of ours. */
export const isInstallerVariable = (name: string, { isKubespray }: { isKubespray: boolean }): boolean =>
  [equivalents, commonNames, technoTim, otherInstallers].some((table) => table.has(name)) ||
  converted.includes(name) ||
  (isKubespray ? isKubesprayVariable(name) || translatedNames().has(name) : isKubespraySetting(name))

/** Whether an inventory of kubespray would use the variable, and no user would choose its name. */
export const isKubespraySetting = (name: string): boolean =>
  /^kube(let)?_/.test(name) && translatedNames().has(name)
