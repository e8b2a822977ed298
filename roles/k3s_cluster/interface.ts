import type { Variables as Shared } from 'tsplay/roles/kube_common/interface.js'
import type { TimerSettings } from 'tsplay/roles/lib/backup/schedule.js'
import type { ResultOf } from 'tsplay/roles/lib/cluster/result.js'
import type { Hosts, Settings, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { StoredObject } from 'tsplay/roles/lib/k3s/s3/answers.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import type { Effective } from 'tsplay/roles/lib/ownership/k3s/settings.js'
import type { k3sRuntimeCheckModule } from './library/k3s_runtime_check.js'

export interface Params {
  /** The server that takes the place of the first one, which may be down or new. Default: none. */
  k3s_leading_server?: string | null
  /** The files of the runtime that the run will write. */
  k3s_next_files: readonly { dest: string; content: string }[]
  k3s_deletes_files: boolean

  /** Whether this run has registered the join token of the agent. Default: false. */
  k3s_has_new_join_token?: boolean

  /** Whether a reboot follows. Default: false. */
  k3s_reboots?: boolean

  /** The name of the snapshot to download. */
  k3s_bucket_object: string
  /** The file on the server that gets it. */
  k3s_bucket_dest: string
}

export interface Inputs {
  /** This and the following are variables of other installers. */
  k3s_token: string
  k3s_control_token: string
  k3s_release_version: string
  k3s_install_dir: string
  k3s_registration_address: string
  k3s_server: Settings
  k3s_agent: Settings
  k3s_registries: Settings
  k3s_service_env_vars: readonly string[]
  custom_registries: boolean
  custom_registries_yaml: string
  master_ip: string
  proxy_env: Settings
}

export interface Results {
  k3s_runtime_check: ResultOf<typeof k3sRuntimeCheckModule>
  k3s_node_network: { node_ip: Text; flannel_iface: Text; problem: Text }
  /** Set once the keys of the settings are checked. */
  k3s_checked_keys: TaskResult
  k3s_started_together: TaskResult

  /** Set once the settings that a takeover would lose are checked. */
  k3s_losses: TaskResult
  k3s_former_files: TaskResult

  k3s_flannel_conf: TaskResult

  k3s_bucket_listing: { objects?: readonly StoredObject[] | null; problem?: Text }
  /** Why the last snapshot of this server has not reached S3. */
  k3s_upload_failure: Text
}

export interface Variables {
  /** Whether the request for `k3s_channel` has failed. */
  k3s_channel_is_down: boolean
  k3s_actual: Installation | null
  /** The settings of k3s for `cluster_backup_interval` and `cluster_backup_retention`. */
  k3s_snapshot_settings: Settings
  k3s_admission_file: string
  k3s_args: string
  k3s_awaits_network: boolean
  k3s_binary_path: string
  k3s_cluster_cidrs: readonly string[]
  k3s_config_dir: string
  k3s_datastore_dir: string
  k3s_default_address: string
  k3s_default_endpoint: string
  k3s_default_name: string
  k3s_default_port: number
  k3s_disabled: readonly string[]
  k3s_early_agents: Hosts
  k3s_early_servers: Hosts
  k3s_environment_given: readonly string[]
  k3s_files_dir: string
  k3s_first_server: string
  k3s_source_server: string
  k3s_rejoins: boolean
  k3s_client_url: Text
  k3s_etcd_query: { running: readonly string[]; pki?: string }
  k3s_flannel_file: Text
  k3s_given_settings: Settings
  k3s_has_agentless_members: boolean
  k3s_hosts: Hosts
  k3s_installation: { binary: string; data_dir: string; port: number }
  k3s_ipv6_only: boolean
  k3s_is_adopted: boolean
  /** Whether the API answers, and lacks the node of this host. */
  k3s_is_unregistered: boolean
  k3s_is_first_server: boolean
  k3s_is_voter: boolean
  k3s_join_address: string
  k3s_entry: { address: string; server: Text }
  k3s_has_flannel: boolean
  k3s_token_grace: number
  k3s_join_url: string
  k3s_keeps_settings: boolean
  k3s_kept_url: Text
  k3s_layout: { config: string; data: string; units: string; unit: string }
  k3s_listen_port: number
  k3s_lost_servers: Hosts
  k3s_majority_stopped: boolean
  k3s_manifest_host: string
  k3s_new_keys: readonly string[]
  k3s_next: Effective
  k3s_node_config: Config
  k3s_own_labels: Readonly<Record<string, string>>
  k3s_query_timeout: number
  k3s_registration: { 'node-label+': string[]; 'node-taint+': readonly string[] }
  k3s_release_path: string
  k3s_release_undecided: boolean
  k3s_remaining_servers: string | Hosts
  k3s_running: Text
  k3s_runtime_default: 'k3s' | 'docker'
  k3s_server_data_dir: string
  k3s_server_hosts: string | Hosts
  k3s_server_settings: Config
  k3s_service_cidrs: readonly string[]
  k3s_settings: Config
  k3s_skips_selinux: boolean
  k3s_starts_early: boolean
  k3s_surviving_servers: Hosts
  k3s_token_given: boolean
  k3s_uploads: boolean
  k3s_url: string
  k3s_user_config: Config
  k3s_user_server_config: Config
  k3s_wanted_config: Settings
  k3s_wants_etcd: boolean

  // The record of the distribution.
  k3s_agents: Shared['kube_agents']
  k3s_api_servers: Shared['kube_api_servers']
  k3s_authorities: Shared['kube_authorities']
  k3s_cni_dirs: Shared['kube_cni_dirs']
  k3s_data_dir: Shared['kube_data_dir']
  k3s_etcd_servers: Shared['kube_etcd_servers']
  k3s_external_database: Shared['kube_external_database']
  k3s_has_etcd: Shared['kube_has_etcd']
  k3s_timer_settings: TimerSettings
  k3s_host_files: Shared['kube_host_files']
  k3s_host_packages: Shared['kube_host_packages']
  k3s_host_ports: Shared['kube_host_ports']
  k3s_is_node: Shared['kube_is_node']
  k3s_kubectl: Shared['kube_kubectl']
  k3s_kubectl_host: Shared['kube_kubectl_host']
  k3s_kubelet: Shared['kube_kubelet']
  k3s_networks: Shared['kube_networks']
  k3s_node_name: Shared['kube_node_name']
  k3s_nodes: Shared['kube_nodes']
  k3s_own_network: Shared['kube_own_network']
  k3s_own_taints: Shared['kube_own_taints']
  k3s_paths: Shared['kube_paths']
  k3s_ports: Shared['kube_ports']
  k3s_release: Shared['kube_release']
  k3s_requested_release: Shared['kube_requested_release']
  k3s_runtime: Shared['kube_runtime']
  k3s_runtime_wanted: Shared['kube_runtime_wanted']
  k3s_servers: Shared['kube_servers']
  k3s_unit: Shared['kube_unit']
  k3s_units: Shared['kube_units']

  k3s_uses_s3: boolean
  /** The `etcd-s3-…` settings without that prefix, with their secrets. */
  k3s_bucket_settings: Settings
  /** The Secret that has these settings, if k3s takes them from one. */
  k3s_bucket_secret_name: Text
}

type OneOrMany = string | readonly string[]

/** The settings of k3s, with the types of those that expressions read. */
interface Config extends Settings {
  'cluster-cidr'?: OneOrMany
  'cluster-domain'?: string
  'data-dir'?: string
  disable?: OneOrMany
  'etcd-snapshot-dir'?: string
  'flannel-backend'?: string
  'flannel-conf'?: string
  'kube-apiserver-arg'?: OneOrMany
  'kube-controller-manager-arg'?: OneOrMany
  'kubelet-arg'?: OneOrMany
  'node-external-ip'?: OneOrMany
  'node-ip'?: OneOrMany
  'service-cidr'?: OneOrMany
  'service-node-port-range'?: string
}
