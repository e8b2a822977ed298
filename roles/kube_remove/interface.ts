import type { InventoryHost } from 'tsplay/roles/lib/cluster/host-match.js'
import type { ResultOf } from 'tsplay/roles/lib/cluster/result.js'
import type { LeavingNode as RemovedNode, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import type { LeavingNode } from 'tsplay/roles/lib/membership/leaving.js'
import type { Request } from 'tsplay/roles/lib/state/request.js'
import type { kubeLastRemoval } from './functions/departed.js'
import type { kubeRemovalPlanModule } from './library/kube_removal_plan.js'

export interface Params {
  kube_leaving_state: 'present' | 'absent'
  kube_remove_before_joins?: boolean
  kube_remove_hosts?: readonly InventoryHost[]
  kube_remove_successors?: readonly string[]
  /** After a reset: the hosts that will join again. Default: null. */
  kube_returning?: readonly string[] | null

  /** Default: the option `force`. */
  kube_reset_force?: boolean
}

export interface Results {
  /** The nodes that leave after the joins, and their hosts. */
  kube_last_removal: ReturnType<typeof kubeLastRemoval>
  kube_removal: Pick<
    ResultOf<typeof kubeRemovalPlanModule>,
    'api_host' | 'answering' | 'nodes' | 'leave' | 'stop_first'
  >
  kube_removal_request: Request
  kube_removed_nodes: readonly RemovedNode[]
  /** Tells whether a host that leaves is reachable. */
  kube_leaving_facts: TaskResult

  kube_reset_volumes: readonly string[]

  /** Whether an interrupted removal has left files on a host that is no node. */
  kube_idle_files: { unreachable?: boolean; stat?: { exists: boolean } }
}

export interface Variables {
  kube_removal_cordons: { own: readonly string[]; abandoned: readonly string[] }
  kube_leaving_node: LeavingNode | null
  /** The nodes that leave, without those that a failed drain keeps. */
  kube_drained_nodes: readonly LeavingNode[]
}
