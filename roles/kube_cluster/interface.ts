import type { Origin } from './lib/node-record.js'
import type { NodePorts } from './lib/ports.js'
import type { Hosts, Installed, SystemFacts, Text } from './lib/types.js'

export interface Params {
  kube_applies?: boolean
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
  kube_joining_agents: Hosts
  kube_joining_servers: Hosts
  kube_kubectl: string
  kube_kubectl_argv: readonly string[]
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

export interface Inputs {
  /** techno-tim's name of cluster_node_ip. */
  k3s_node_ip: string
}
