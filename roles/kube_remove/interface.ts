import type { InventoryHost } from 'tsplay/roles/lib/cluster/host-match.js'
import type { ResultOf } from 'tsplay/roles/lib/cluster/result.js'
import type { Hosts, LeavingNode as RemovedNode, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import type { Departures } from 'tsplay/roles/lib/membership/departures.js'
import type { LeavingNode } from 'tsplay/roles/lib/membership/leaving.js'
import type { Request } from 'tsplay/roles/lib/state/request.js'
import type { kubeRemovalPlanModule } from './library/kube_removal_plan.js'
import type { kubeReplacementPlanModule } from './library/kube_replacement_plan.js'
import type { kubeScalePlanModule } from './library/kube_scale_plan.js'
import type { kubeSpareHostsModule } from './library/kube_spare_hosts.js'

export interface Params {
  /** The server that reads the record of unfinished removals. */
  kube_leaving_reader: string
  kube_remove_before_joins?: boolean
  kube_remove_hosts?: readonly InventoryHost[]
  kube_remove_successors?: readonly string[]

  /** Default: the option `force`. */
  kube_reset_force?: boolean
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
  kube_leaving_record: TaskResult
  kube_pools: ResultOf<typeof kubeSpareHostsModule>

  kube_departures: Omit<Departures, 'problems'>

  kube_reset_volumes: readonly string[]

  /** Whether an interrupted removal has left files on a host that is no node. */
  kube_idle_files: { unreachable?: boolean; stat?: { exists: boolean } }
  kube_scale: ResultOf<typeof kubeScalePlanModule>
  kube_replacement: ResultOf<typeof kubeReplacementPlanModule>
}

export interface Variables {
  kube_leaving_node: LeavingNode | null
  kube_not_drained: readonly string[]

  kube_dead_nodes: Hosts
  kube_hands_over: boolean

  kube_scale_removals: readonly string[]
}
