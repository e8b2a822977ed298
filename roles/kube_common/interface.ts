import type { KnownNode } from 'tsplay/roles/lib/cluster/cluster-view.js'
import type { InventoryHost } from 'tsplay/roles/lib/cluster/host-match.js'
import type { Origin } from 'tsplay/roles/lib/cluster/node-record.js'
import type { NodePorts } from 'tsplay/roles/lib/cluster/ports.js'
import type { Hosts, Installed, SystemFacts, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { PhaseName } from 'tsplay/roles/lib/state/phase-names.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { Answer, State } from 'tsplay/roles/lib/state/state.js'

export interface Params {
  kube_applies?: boolean

  /** Whether the node is drained already. Default: false. */
  kube_drained_before?: boolean
  kube_phase?: PhaseName | null
  kube_assumed_gone?: readonly string[]
  /** The hosts that have joined in this run. Default: none. */
  kube_joined?: Hosts
}

export interface Variables {
  kube_addresses: Record<string, string>
  kube_agents: Hosts
  kube_api_servers: Hosts
  kube_authorities: {
    dir: string
    names: readonly string[]
    chains: boolean
    service_key: string
    service_public_key: Text
    advice: string
  }
  kube_backups_dir: string
  kube_balancers: readonly string[]
  kube_cgroup_driver: string
  kube_checked_nodes: Hosts
  kube_cni_dirs: { bin: string; conf: string }
  kube_data_dir: string
  kube_declared_sizes: { pool: string; size: unknown }[]
  kube_distribution: 'k3s' | 'kubeadm'
  kube_drain: { timeout: number }
  kube_endpoint_server: Text
  kube_etcd_servers: Hosts
  kube_etcd_zones: Readonly<Record<string, Text>>
  kube_external_database: boolean
  kube_former_nodes: Hosts
  kube_etcd_hosts: Hosts
  kube_future_nodes: Hosts
  kube_has_etcd: boolean
  kube_has_own_cas: boolean
  kube_host_files: readonly { path: string; mode: string; lines: readonly string[] }[]
  kube_host_packages: readonly string[]
  kube_host_ports: { ports: readonly string[]; conflict: string }
  kube_hosts: Hosts
  kube_installed: Installed
  kube_is_node: boolean
  kube_is_server: boolean
  kube_joining: Hosts
  kube_kubectl: string
  kube_kubectl_host: string
  kube_kubelet: {
    args: readonly string[]
    node_ip: Text | readonly string[]
    external_ip: Text | readonly string[]
  }
  kube_kubelet_driver: Text
  kube_leaving: readonly string[]
  kube_members: Hosts
  kube_networks: {
    pods: readonly string[]
    services: readonly string[]
    node_ports: string
    /** Whether pods get their addresses from the subnets of their nodes. */
    node_subnets: boolean
    domain: string
    manager_args: readonly string[]
  }
  kube_node_name: string
  kube_nodes: Hosts
  kube_origin: Origin | null
  kube_other_distribution: Text
  kube_own_facts: SystemFacts | null
  kube_own_network: {
    given: { address: Text; card: Text }
    installed: { address: Text; endpoints: readonly string[] } | null
    vpn: boolean
  }
  kube_own_runtime: boolean
  kube_own_taints: Readonly<Record<string, boolean>>
  kube_paths: { config: string; config_file: string; bin: string; host_record: string; kubeconfig: string }
  kube_ports: NodePorts
  kube_release: Text
  kube_removers: readonly string[]
  kube_requested_release: Text
  kube_running_servers: Hosts
  kube_runtime: {
    query: readonly string[]
    packages: readonly string[]
    pause_image: string
    pause_follows_release?: boolean
  }
  kube_runtime_wanted: string
  kube_server_names: Readonly<Record<string, string[]>>
  kube_servers: Hosts
  kube_spare: Hosts
  kube_staying: readonly string[]
  kube_unit: string
  kube_units: readonly string[]
  kube_wanted_labels: Readonly<Record<string, Text>>

  kube_answer_errors: Readonly<Record<string, string>>
  kube_answering: Hosts
  kube_answers: readonly Answer[]
  kube_api_host: Text
  kube_checks_network: boolean
  kube_etcd_access: { distribution: 'k3s' | 'kubeadm'; kubectl: string; pki: string; datastore: string }
  kube_inventory_hosts: InventoryHost[]
  kube_known_node: KnownNode | null
  kube_known_nodes: readonly KnownNode[]
  kube_may_change: boolean
  kube_network_due: Hosts
  kube_no_host_failed: boolean
  kube_outside_servers: Hosts
  kube_phase_batches: string[][]
  kube_phase_hosts: Hosts
  kube_runs_etcd: boolean
  kube_spec: Spec
  kube_state: State
}

export interface Inputs {
  /** techno-tim's name of cluster_node_ip. */
  k3s_node_ip: string
}

/** `kube_own_facts` with the fact groups that a reader needs. */
export type OwnFacts<Facts> = Record<keyof Pick<Variables, 'kube_own_facts'>, Facts | null>

/** The groups that tasks create with `group_by` or `add_host`, for later plays. */
export type GroupName =
  // What a change of the cluster's size does to each host.
  | `kube_${'join' | 'leave' | 'stay' | 'idle' | 'spare'}`
  // Switches of `apply`. Each exists if nodes leave, if a working node leaves, or if a failure keeps all nodes.
  | `kube_${'removes' | 'hands_over' | 'rebuilt' | 'keeps'}`
  | 'k3s_new_cluster'
  | 'k3s_found_nodes'
  // Later plays leave its hosts out.
  | 'tsplay_skipped'

/** The groups that are read by a fixed name. */
export type NamedGroups = { readonly [Name in GroupName | 'all']?: Hosts }
