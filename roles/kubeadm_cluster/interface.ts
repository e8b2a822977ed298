import type { Variables as Shared } from 'tsplay/roles/kube_common/interface.js'
import type { Schedule } from 'tsplay/roles/lib/backup/schedule.js'
import type { ResultOf } from 'tsplay/roles/lib/cluster/result.js'
import type { Hosts, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { ClusterReading } from 'tsplay/roles/lib/kubeadm/adopt/types.js'
import type { Found } from 'tsplay/roles/lib/kubeadm/found.js'
import type { PlannedHost } from 'tsplay/roles/lib/kubeadm/plan.js'
import type { RegistrySettings } from 'tsplay/roles/lib/kubeadm/registries.js'
import type { NodeSettings, NodeState, Patch } from 'tsplay/roles/lib/kubeadm/types.js'
import type { kubeadmAddonPlan } from './functions/addons.js'
import type { kubeadmAdoption } from './library/kubeadm_adoption.js'
import type { kubeadmPlan } from './library/kubeadm_plan.js'

export interface Params {
  /** Whether the backup that is being restored has encrypted Secrets. Default: the state of the cluster. */
  kubeadm_backup_encrypts?: boolean
  /** Whether the plan must restart the runtime of this host. Default: false. */
  kubeadm_restarts_runtime?: boolean
  /** Whether the pause image of the new version is still unknown. Default: false. */
  kubeadm_may_change_pause?: boolean
  kubeadm_mode: 'cluster' | 'scale' | 'upgrade'
  /** The hosts that may change. Default: those of the play. */
  kubeadm_selected?: Hosts
  /** Whether to wait for an API that is down although its kubelet was running. Default: true. */
  kubeadm_needs_api?: boolean
  /** The server to ask for the quorum. Default: this host. */
  kubeadm_quorum_host?: Text

  /** Whether the step `nodes` waits for an answer. Default: false. */
  kubeadm_wait_for_api?: boolean
}

export interface Inputs {
  /** The node's address in a kubespray inventory. */
  ip: string
  kubeadm_patches: readonly Patch[]
}

export interface Results {
  /** Both are set only before an upgrade or a change of the cluster's settings. */
  kubeadm_addon_inputs: Parameters<typeof kubeadmAddonPlan>[2]
  kubeadm_addon_plan: ReturnType<typeof kubeadmAddonPlan>
  kubeadm_plan: ResultOf<typeof kubeadmPlan>

  kubeadm_cluster_reading: ClusterReading
  kubeadm_adoption: ResultOf<typeof kubeadmAdoption>
}

export interface Variables {
  kubeadm_api_host: string
  kubeadm_datastore_dir: string
  kubeadm_default_endpoint: string
  kubeadm_default_name: string
  kubeadm_default_port: number
  kubeadm_download_environment: Readonly<Record<string, string>>
  kubeadm_etcd_addresses: Readonly<Record<string, string>>
  kubeadm_etcd_dir: string
  kubeadm_etcd_hosts: Hosts
  kubeadm_airgap_root: string
  kubeadm_etcd_users: Hosts
  kubeadm_found: Found | null
  kubeadm_has_etcd_hosts: boolean
  kubeadm_schedule: Schedule
  kubeadm_has_external_ca: boolean
  kubeadm_hosts: Hosts
  kubeadm_installation: { bin: string; kubectl: string; etcd_dir: string; timeout: number }
  kubeadm_is_joined: boolean
  kubeadm_node_ip: string
  kubeadm_own_labels: Readonly<Record<string, string>>
  kubeadm_planned_host: PlannedHost
  kubeadm_ready_timeout: number
  kubeadm_registries: Readonly<RegistrySettings>
  kubeadm_restore_sources: readonly string[]
  kubeadm_runs_pods: boolean
  kubeadm_runtime_default: 'containerd' | 'crio' | 'docker'
  kubeadm_settings: NodeSettings
  kubeadm_state: Partial<NodeState>
  kubeadm_url: string
  kubeadm_wanted: NodeState

  // The record of the distribution.
  kubeadm_agents: Shared['kube_agents']
  kubeadm_api_servers: Shared['kube_api_servers']
  kubeadm_authorities: Shared['kube_authorities']
  kubeadm_cni_dirs: Shared['kube_cni_dirs']
  kubeadm_data_dir: Shared['kube_data_dir']
  kubeadm_etcd_servers: Shared['kube_etcd_servers']
  kubeadm_external_database: Shared['kube_external_database']
  kubeadm_has_etcd: Shared['kube_has_etcd']
  kubeadm_host_files: Shared['kube_host_files']
  kubeadm_host_packages: Shared['kube_host_packages']
  kubeadm_host_ports: Shared['kube_host_ports']
  kubeadm_is_node: Shared['kube_is_node']
  kubeadm_kubectl: Shared['kube_kubectl']
  kubeadm_kubectl_argv: readonly string[]
  kubeadm_kubectl_host: Shared['kube_kubectl_host']
  kubeadm_kubelet: Shared['kube_kubelet']
  kubeadm_networks: Shared['kube_networks']
  kubeadm_node_name: Shared['kube_node_name']
  kubeadm_nodes: Shared['kube_nodes']
  kubeadm_own_network: Shared['kube_own_network']
  kubeadm_own_taints: Shared['kube_own_taints']
  kubeadm_paths: Shared['kube_paths']
  kubeadm_ports: Shared['kube_ports']
  kubeadm_release: Shared['kube_release']
  kubeadm_requested_release: Shared['kube_requested_release']
  kubeadm_runtime: Shared['kube_runtime']
  kubeadm_runtime_wanted: Shared['kube_runtime_wanted']
  kubeadm_servers: Shared['kube_servers']
  kubeadm_unit: Shared['kube_unit']
  kubeadm_units: Shared['kube_units']
}
