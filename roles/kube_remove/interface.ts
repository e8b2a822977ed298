import type { InventoryHost } from 'tsplay/roles/kube_cluster/lib/host-match.js'
import type { ResultOf } from 'tsplay/roles/kube_cluster/lib/result.js'
import type { LeavingNode as RemovedNode, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Request } from 'tsplay/roles/kube_state/lib/request.js'
import type { LeavingNode } from './lib/leaving.js'
import type { kubeRemovalPlanModule } from './library/kube_removal_plan.js'
import type { kubeSpareHostsModule } from './library/kube_spare_hosts.js'

export interface Params {
  kube_remove_before_joins?: boolean
  kube_remove_hosts?: readonly InventoryHost[]
  kube_remove_successors?: readonly string[]
}

export interface Results {
  kube_removal: Pick<
    ResultOf<typeof kubeRemovalPlanModule>,
    'api_host' | 'answering' | 'nodes' | 'leave' | 'stop_first'
  >
  kube_removal_request: Request
  kube_removed_nodes: readonly RemovedNode[]
  /** Tells whether a host that leaves is reachable. */
  kube_leaving_facts: TaskResult
  kube_pools: ResultOf<typeof kubeSpareHostsModule>
}

export interface Variables {
  kube_leaving_node: LeavingNode | null
  kube_not_drained: readonly string[]
}
