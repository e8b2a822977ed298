/** What a run has gathered before the roles compute their values. */
export const runState = {
  facts: {
    hostname: 's1',
    arch: 'amd64',
    uptime_s: 5,
    network: { interfaces: [{ name: 'eth0', networks: ['192.0.2.1/24'] }] },
    init: 'systemd',
    k3s: { role: null, installed: null, settings: {} },
    kubeadm: { state: {} },
  },
  ansible_play_hosts: ['s1', 'a1'],
  ansible_check_mode: false,
  playbook_dir: '/',
}

interface Sample {
  /** Values to compare, if those of the type do not fit. */
  readonly values?: readonly unknown[]
  /** Text of the expression that shows the effect, if it does not name the variable. */
  readonly through?: string
  readonly host?: string
  /** Other variables that it needs. */
  readonly [name: string]: unknown
}

const spec = { through: 'kubeSpec(' }
const kubeadm = { kubeadm_version: 'v1.37.1', cluster_node_ip: '192.0.2.1' }
const installed = { facts: { ...runState.facts, k3s: { installed: 'v1.37.1+k3s1', service: 'active' } } }
const noFirewall = { firewall_active: [], firewall_installed: 'ufw', firewall_os_default: 'ufw' }
const system = { node_prep_os: 'debian', node_prep_major: 13, node_prep_is_pi: false }
const reboot = { kube_updates: [], kube_rebooted: { stdout: '' } }
const backup = { k3s_is_backup_server: true, k3s_backup_kind: 'sqlite', k3s_backup_temp_dir: { path: '/' } }

export const samples: Readonly<Record<string, Sample>> = {
  agent_config_yaml: { host: 'a1' },
  api_vip_router_id: { api_vip: '192.0.2.9', api_vip_link: { name: 'eth0' }, api_vip_peers: [] },
  cgroup_driver_drain: installed,
  cluster_agents_at_once: spec,
  cluster_allow_unenforced_policies: { kube_policy_support: { enforced: false } },
  cluster_backup_command_timeout: { cluster_backup_command: 'true' },
  cluster_backup_credentials: { cluster_backup_command: 'true' },
  cluster_backup_interval: { values: ['1h', '6h'] },
  cluster_backup_retention: { cluster_backup_interval: '1h', k3s_is_voter: true },
  cluster_drain: spec,
  cluster_namespaces: { values: [null, { shop: {} }] },
  cluster_network_check: { kube_network_due: ['a1'] },
  cluster_node_labels: spec,
  cluster_node_network: {
    through: 'kubeHasOpenAddresses(',
    values: [null, '192.0.2.0/24'],
    ansible_host: '192.0.2.1',
  },
  cluster_node_taints: spec,
  cluster_node_zone: spec,
  cluster_pool_sizes: { through: 'kubePoolSizes(' },
  cluster_skip_unreachable: { through: 'kubeSkippableHosts(', kube_silent_agents: ['s1'] },
  cluster_rollback: { kube_saves: true },
  cluster_upgrade_drain: spec,
  cluster_zone_label: spec,
  confirm: { values: ['k3s-ansible', 'other'], k3s_restore_answering: ['s1'], k3s_restore_resumes: false },
  container_runtime_repository: { values: [null, { name: 'a', url: 'b' }] },
  delete_stale: { k3s_restored_nodes: { is_certain: true } },
  distribution: { ...spec, values: ['k3s', 'kubeadm'] },
  drain: reboot,
  extra_agent_args: { host: 'a1' },
  firewall_close_overlay: { firewall_listed: [], firewall_is_public: false },
  firewall_enable: noFirewall,
  firewall_kind: { ...noFirewall, firewall_enable: true },
  k3s_etcdctl_mirror: { k3s_etcdctl_version: 'v3.5.21' },
  k3s_pod_security: { values: [null, { enforce: 'baseline' }] },
  k3s_upgrade_rollback: { k3s_changes_release: true, k3s_forgotten: true },
  k3s_upgrade_snapshot: { facts: { k3s: { role: 'server', datastore: 'sqlite' } }, k3s_has_etcd: true },
  kubeadm_advertise_address: kubeadm,
  kubeadm_backup_retention: { kubeadm_node_name: 's1' },
  kubeadm_etcd_args: { kubeadm_etcd_addresses: { s1: '192.0.2.1' } },
  kubeadm_etcd_group: { through: 'kubeadmEtcdGroup(', values: ['', 'agent'] },
  kubeadm_etcd_mirror: { item: 'SHA256SUMS' },
  kubeadm_files: kubeadm,
  kubeadm_ignore_preflight_errors: kubeadm,
  kubeadm_kubelet_config: kubeadm,
  kubeadm_mirror: { ...kubeadm, item: 'kubelet' },
  kubeadm_helm_sha256: { values: [null, 'a'.repeat(64)] },
  kubeadm_helm_version: { kubeadm_helm_sha256: 'a'.repeat(64) },
  kubeadm_package_repository: kubeadm,
  kubeadm_patches: kubeadm,
  kubeadm_proxy_config: kubeadm,
  manage_firewall: { firewall_kinds: ['ufw'] },
  min_uptime: reboot,
  new_token: { k3s_token_server: 's1' },
  node_prep_boot_file: system,
  node_prep_modules: { node_prep_files: { probed: [] } },
  node_prep_packages: {
    kubeadm_helm: '/usr/bin/helm',
    kubeadm_helm_found: { stdout: '' },
    values: [[], ['helm']],
  },
  node_prep_selinux_repository: { values: ['', 'a'], node_prep_is_selinux: true },
  preflight_agent_memory_mb: { host: 'a1' },
  preflight_check_config: installed,
  preflight_connect_timeout: {
    preflight_targets: { ports: [], peers: [] },
    preflight_checks_balancer: false,
  },
  other_cluster: { through: 'toBool(vars.other_cluster', kubeadm_backup_dir: '/none' },
  sqlite: backup,
  with_tls: backup,
}
