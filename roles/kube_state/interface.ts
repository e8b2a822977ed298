import type { KnownNode } from 'tsplay/roles/kube_cluster/lib/cluster-view.js'
import type { InventoryHost } from 'tsplay/roles/kube_cluster/lib/host-match.js'
import type { Hosts, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Answer } from './functions/answers.js'
import type { PhaseName } from './lib/phase-names.js'
import type { Spec } from './lib/spec.js'
import type { State } from './lib/state.js'

export interface Params {
  /** Whether the node is drained already. Default: false. */
  kube_drained_before?: boolean
  kube_phase?: PhaseName | null
  kube_assumed_gone?: readonly string[]
  /** The hosts that have joined in this run. Default: none. */
  kube_joined?: Hosts
}

export interface Variables {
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
