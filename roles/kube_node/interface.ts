import type { Expectation } from 'tsplay/roles/lib/applications/availability.js'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** For the user's hooks: why they run. Default: none. */
  cluster_node_action?: Text
  /** The result of waiting until a stopped node is not Ready. Default: no wait. */
  kube_leaving_down?: { seen?: string }
  /** Default: `upgrade`. */
  kube_cordon_reason?: Text
  /** Whether the change after the drain stops the pods. Default: false. */
  kube_stops_pods?: boolean
  /** Whether a drain follows tasks/vacate.yaml. */
  kube_turn_drains: boolean
  /** Whether the host has rebooted since then. Default: false. */
  kube_has_rebooted?: boolean
  /** Whether the nodes of the survey are still up to date. Default: false. */
  kube_nodes_are_current?: boolean
  /** The nodes whose pods tasks/delete-pods.yaml deletes, and the server that it uses. */
  kube_deleted_nodes: readonly string[]
  kube_pods_host: string
  kube_other_api_host?: Text
}

export interface Results {
  /** The workloads that tasks/await-workloads.yaml still has to wait for. */
  kube_vacated: { expected?: readonly Expectation[] } | null
}
