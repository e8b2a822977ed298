import type { Settings } from '../flags.js'
import type {
  AddonObject,
  Chart,
  ClusterInfo,
  FirewallPeer,
  HostFacts,
  Hosts,
  LoopResult,
  ManifestSource,
  NftRule,
  NodeObject,
  PodSecurity,
  Removal,
  ServerRelease,
  ServiceFile,
  TaskResult,
  Text,
  UfwRule,
} from './value-types.js'

/** Variables that the roles or the engine always define. Their documentation is in the argument specs of the roles. */
export interface RoleVariables {
  readonly inventory_hostname: string
  readonly hostvars: Readonly<Record<string, HostVariables>>
  readonly groups: Readonly<Record<string, Hosts>>
  readonly ansible_play_hosts: Hosts
  readonly ansible_play_hosts_all: Hosts
  readonly ansible_check_mode: boolean
  readonly facts: HostFacts

  readonly server_group: string
  readonly agent_group: string
  readonly token: unknown
  readonly agent_token: unknown
  readonly api_endpoint: string
  readonly extra_service_envs: readonly string[]
  readonly extra_install_envs: Readonly<Record<string, unknown>>
  readonly systemd_dir: string
  readonly container_runtime: string
  readonly cgroup_driver: string

  readonly k3s_version: Text
  readonly k3s_channel: Text
  readonly k3s_release: Text
  readonly k3s_servers: Hosts
  readonly k3s_api_servers: Hosts
  readonly k3s_running_servers: Hosts
  readonly k3s_nodes: Hosts
  readonly k3s_agents: Hosts
  readonly k3s_members: Hosts
  readonly k3s_drain: object
  readonly k3s_drain_timeout: number | string | null
  readonly k3s_before_node: Text
  readonly k3s_after_node: Text
  readonly k3s_first_server: string
  readonly k3s_is_server: boolean
  readonly k3s_is_first_server: boolean
  readonly k3s_is_node: boolean
  readonly k3s_is_voter: boolean
  readonly k3s_kubectl_host: string
  readonly k3s_addresses: Readonly<Record<string, string>>
  readonly k3s_node_ip: Text
  readonly k3s_node_name: string
  readonly k3s_own_facts: HostFacts | null
  readonly k3s_settings: Settings
  readonly k3s_user_config: Settings
  readonly k3s_user_server_config: Settings
  readonly k3s_server_settings: Settings
  readonly k3s_server_role: string
  readonly k3s_agentless: boolean
  readonly k3s_disabled: readonly string[]
  readonly k3s_network_policy: boolean
  readonly k3s_cloud_controller: boolean
  readonly k3s_helm_controller: boolean
  readonly k3s_kube_proxy: boolean
  readonly k3s_datastore_endpoint: Text
  readonly k3s_external_database: boolean
  readonly k3s_has_etcd: boolean
  readonly k3s_token_given: boolean
  readonly k3s_pod_security: PodSecurity | null
  readonly k3s_admission_file: string
  readonly k3s_apiserver_args: readonly string[]
  readonly k3s_server_switches: Settings
  readonly k3s_node_config: Settings
  readonly k3s_server_token: string
  readonly k3s_join_url: string
  readonly k3s_joins: boolean
  readonly k3s_cluster_cidrs: readonly string[]
  readonly k3s_service_cidrs: readonly string[]
  readonly k3s_server_data_dir: string

  readonly k3s_kubelet_driver: Text
  readonly k3s_cgroup_driver: string
  readonly k3s_user_kubelet_args: readonly string[]
  readonly k3s_runtime_kubelet_args: readonly string[]

  readonly k3s_zone: Text
  readonly k3s_zone_label: string
  readonly k3s_region: Text
  readonly k3s_node_labels: Readonly<Record<string, unknown>>
  readonly k3s_node_taints: readonly string[] | null
  readonly k3s_servicelb: boolean | null
  readonly k3s_servicelb_chosen: boolean
  readonly k3s_servicelb_used: boolean
  readonly k3s_servicelb_pools: readonly string[]
  readonly k3s_servicelb_shared: readonly string[]
  readonly k3s_servicelb_labels: Readonly<Record<string, string | null>>
  readonly k3s_wanted_labels: Readonly<Record<string, unknown>>
  readonly k3s_labels: readonly string[]

  readonly k3s_openrc: boolean
  readonly k3s_unit: string
  readonly k3s_config_dir: string
  readonly k3s_files: Readonly<Record<string, string>>
  readonly k3s_files_dir: string
  readonly k3s_env_file: string
  readonly k3s_registration_file: string
  readonly k3s_from_release: Text
  readonly k3s_left_release: Text
  readonly k3s_changes_release: boolean
  readonly k3s_upgrade_drain: string
  readonly k3s_seen_nodes: Readonly<Record<string, NodeObject>>
  readonly k3s_running: Text

  readonly k3s_api_host: Text
  readonly k3s_other_releases: readonly ServerRelease[]
  readonly k3s_server_config: Settings
  readonly k3s_upgrade_hosts: Hosts
  readonly k3s_server_releases: readonly ServerRelease[]
  readonly k3s_running_files: { readonly config: Text; readonly unit: string; readonly script: string }
  readonly k3s_server_token_text: Text

  readonly k3s_binary_path: string
  readonly k3s_args: string
  readonly k3s_snapshotter: Text
  readonly k3s_default_runtime: Text
  readonly k3s_pause_image: Text
  readonly cgroup_said: string
  readonly cgroup_pause_image: string
  readonly cgroup_docker_now: Settings
  readonly cgroup_containerd_now: string
  readonly containerd_cni_bin_dir: string
  readonly containerd_cni_conf_dir: string
  readonly containerd_config_template: Text
  readonly containerd_config_extra: Text
  readonly container_runtime_registries: string
  readonly container_runtime_registries_file: string
  readonly container_runtime_template: Text
  readonly container_runtime_template_file: string
  readonly container_runtime_settings: Settings
  readonly container_runtime_drop_in: string
  readonly container_runtime_class: string
  readonly container_runtime_class_file: string
  readonly container_runtime_header: string
  readonly container_runtime_places: readonly string[]
  readonly container_runtime_files: readonly { readonly dest: string; readonly content: string }[]
  readonly registry_files: readonly unknown[]
  readonly docker_packages: readonly string[]
  readonly containerd_packages: readonly string[]
  readonly crio_packages: readonly string[]

  readonly node_prep_modules: readonly string[]
  readonly node_prep_loadable: readonly string[]
  readonly node_prep_advertised: readonly string[]
  readonly node_prep_has_ipv6: boolean
  readonly node_prep_cis: boolean
  readonly node_prep_sysctls: Settings
  readonly node_prep_wanted: Settings
  readonly node_prep_old_iptables: boolean
  readonly node_prep_is_selinux: boolean
  readonly node_prep_skips_selinux: boolean
  readonly node_prep_is_pi: boolean
  readonly node_prep_units: readonly string[]
  readonly node_prep_interfaces: readonly string[]
  readonly node_prep_drop_in: string
  readonly node_prep_settings: Settings
  readonly node_prep_os: HostFacts['os']
  readonly node_prep_version: string
  readonly node_prep_major: number
  readonly node_prep_packages: readonly string[]
  readonly node_prep_boot_file: Text

  readonly k3s_rootless_uid: Text
  readonly k3s_rootless_user: string
  readonly k3s_rootless_args: string
  /** Lines of words that the host printed. */
  readonly k3s_rootless_seen: readonly (readonly string[])[]

  readonly k3s_removal: Removal
  readonly k3s_removed_nodes: readonly { readonly host: Text }[]
  readonly k3s_not_drained: readonly string[]

  readonly backup: Text
  readonly from: Text
  readonly snapshot: Text
  readonly snapshot_s3: Settings
  readonly delete_stale: boolean
  readonly cluster_context: string
  readonly k3s_restore_manifest: { readonly cluster: string } | null
  readonly k3s_backup_damaged: readonly string[]
  readonly k3s_restore_servers: Hosts
  readonly k3s_restore_server: string
  readonly k3s_restore_resumes: boolean
  readonly k3s_restore_release: Text
  readonly k3s_restore_api_host: Text
  readonly k3s_restore_kind: string
  readonly k3s_restore_time: Text
  readonly k3s_restore_token: Text
  readonly k3s_present_token: Text
  readonly k3s_given_token: Text
  readonly k3s_snapshot_dir: string
  readonly k3s_stale_nodes: readonly string[]

  readonly k3s_answering: Hosts
  readonly k3s_token_keepers: Hosts
  readonly k3s_token_told: Hosts
  readonly k3s_token_server: string
  readonly k3s_token_new: string
  readonly save_token: Text

  readonly k3s_encryption: { readonly stdout: string }
  readonly k3s_encryption_on: boolean
  readonly k3s_encryption_step: { readonly command: readonly string[] }
  readonly k3s_encryption_nodes: { readonly stdout: string }
  readonly k3s_encryption_first: string
  readonly k3s_encryption_first_hash: string
  readonly k3s_encryption_hashes: Readonly<Record<string, string>>

  readonly k3s_manifests: readonly (string | AddonObject | ManifestSource)[] | null
  readonly k3s_charts: readonly Chart[] | null
  readonly k3s_traefik_values: unknown
  readonly k3s_addons_sources: readonly ManifestSource[]
  readonly k3s_addons_texts: readonly string[]
  readonly k3s_addons_unclear: readonly string[]

  readonly firewall_nodes: Hosts
  readonly firewall_seen: Hosts
  readonly firewall_gone: readonly string[]
  readonly firewall_node_ips: readonly string[]
  readonly firewall_external_ips: readonly string[]
  readonly firewall_balancer: string
  readonly firewall_balancer_name: string

  readonly k3s_reset_keep: readonly string[]
  readonly k3s_reset_also: readonly string[]
  readonly k3s_reset_ours: readonly string[]
  readonly k3s_reset_left: readonly string[]
  readonly k3s_reset_nodes: readonly (readonly string[])[]

  readonly k3s_look: { readonly stdout: string }
  readonly k3s_status_running: Hosts
  readonly k3s_status_said: Text
  readonly k3s_status_silent: object
  readonly k3s_status_host: object

  readonly k3s_backup_hosts: Hosts
  readonly k3s_backup_kinds: Readonly<Record<string, string>>

  readonly k3s_scale: { readonly leave: Hosts; readonly idle: Hosts }
  readonly k3s_token_under_way: boolean
  readonly k3s_verify_stage: string
  readonly k3s_verify_pods: readonly {
    readonly status: { readonly phase: string }
    readonly metadata: { readonly labels: Readonly<Record<string, string>> }
  }[]
  readonly playbook_dir: string
  readonly k3s_etcdctl_name: string
  readonly k3s_etcdctl_folder: string
  readonly k3s_etcdctl_offered: { readonly stat: { readonly exists: boolean; readonly checksum?: string } }
  readonly k3s_files_of_release: { readonly binary: string; readonly scripts: readonly string[] }
  readonly k3s_release_path: string
  readonly k3s_is_release: string
  readonly k3s_images: readonly string[]
  readonly k3s_data_dir: string
  readonly k3s_bin_dir: string
  readonly firewall_peers: readonly FirewallPeer[]
  readonly firewall_plan: { readonly nftables: { readonly close: readonly NftRule[] } }
  readonly firewall_nft_now: { readonly rules: readonly NftRule[] }
  readonly firewall_nft: { readonly results: readonly { readonly rules?: readonly NftRule[] }[] }
  readonly firewall_now: { readonly rules: readonly UfwRule[] }
  readonly firewall_ssh_port: number

  readonly k3s_join_token_ttl: Text
  readonly k3s_kept_token: Text
}

/** What tasks set and register, and what only an inventory defines: missing where they did not. */
export interface OptionalVariables {
  readonly ansible_host?: string
  readonly extra_manifests?: readonly string[]
  readonly inventory_dir?: Text
  readonly server_group?: string
  readonly agent_group?: string
  readonly k3s_pool_sizes?: Readonly<Record<string, unknown>> | null
  readonly k3s_pool_config?: { readonly stat?: { readonly exists: boolean } }
  readonly k3s_health_nodes?: TaskResult
  readonly k3s_health_outside?: LoopResult<string>
  readonly k3s_leaving_down?: { readonly seen?: string }
  readonly airgap_dir?: Text
  readonly k3s_mirror?: string
  readonly k3s_pause_image?: Text
  readonly cgroup_containerd_file?: TaskResult
  readonly k3s_verify_nodes?: TaskResult
  readonly k3s_verify_storage?: TaskResult
  readonly ansible_failed_result?: { readonly msg?: string; readonly stderr?: string }
  readonly k3s_channels?: { readonly json?: { readonly data?: readonly { id: string; latest?: string }[] } }
  readonly k3s_inherited_release?: Text
  readonly k3s_server_versions?: LoopResult<string>
  readonly k3s_started_early?: boolean
  readonly k3s_token_tried?: LoopResult
  readonly k3s_node_network?: { readonly node_ip: Text; readonly flannel_iface: Text }
  readonly k3s_loaded?: TaskResult
  readonly k3s_config_file?: TaskResult
  readonly k3s_unit_files?: LoopResult<ServiceFile>
  readonly k3s_copied?: LoopResult
  readonly k3s_fetched?: TaskResult
  readonly k3s_runtime_files?: TaskResult
  readonly k3s_runtime_gone?: TaskResult
  readonly k3s_nvidia?: TaskResult
  readonly node_prep_written?: LoopResult<{ readonly path: string }>
  readonly node_prep_gone?: LoopResult<string>
  readonly k3s_left_before?: boolean
  readonly k3s_said?: { readonly text?: readonly string[] }
  readonly k3s_rolled_back?: TaskResult
  readonly k3s_tokens?: LoopResult
  readonly k3s_join_token?: TaskResult
  readonly k3s_upgrade_nodes?: TaskResult
  readonly nvidia_runtime?: boolean
  readonly container_runtime_found?: TaskResult
  readonly k3s_cluster_info?: ClusterInfo
  readonly k3s_outside_info?: { readonly results?: readonly (ClusterInfo & { readonly item: string })[] }
  readonly k3s_snapshot_files?: { readonly files: readonly unknown[] }
  readonly k3s_kept_files?: { readonly files: readonly unknown[] }
  readonly k3s_previous_token_file?: TaskResult
  readonly k3s_restore_state?: TaskResult
  readonly k3s_backup_token?: TaskResult
  readonly k3s_snapshot_token?: TaskResult
  readonly k3s_next_token?: TaskResult
  readonly k3s_snapshot_token_given?: TaskResult
  readonly k3s_kept_token_file?: TaskResult
  readonly k3s_present_token_file?: TaskResult
  readonly k3s_token_made_on?: string
  readonly k3s_encryption_done?: TaskResult
  readonly firewall_resolved?: TaskResult
  readonly k3s_says?: TaskResult
  readonly k3s_says_too?: TaskResult
  readonly k3s_collected?: TaskResult
  readonly k3s_certificate_files?: TaskResult
  readonly k3s_token_now?: TaskResult
  readonly k3s_leaving_facts?: { readonly unreachable?: boolean }
  readonly k3s_idle_files?: { readonly unreachable?: boolean }
  readonly k3s_addons_fetched?: LoopResult<{ readonly url: string; readonly sha256?: string }>
  /** These two are always defined where the role container_runtime is used. */
  readonly containerd_config_template?: Text
  readonly containerd_config_extra?: Text
}

export type HostVariables = RoleVariables & OptionalVariables
