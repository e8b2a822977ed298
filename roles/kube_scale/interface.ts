import type { ResultOf } from 'tsplay/roles/kube_cluster/lib/result.js'
import type { kubeReplacementPlanModule } from './library/kube_replacement_plan.js'
import type { kubeScalePlanModule } from './library/kube_scale_plan.js'

export interface Results {
  /** Whether an interrupted removal has left files on a host that is no node. */
  kube_idle_files: { unreachable?: boolean; stat?: { exists: boolean } }
  kube_scale: ResultOf<typeof kubeScalePlanModule>
  kube_replacement: ResultOf<typeof kubeReplacementPlanModule>
}

export interface Variables {
  kube_scale_removals: readonly string[]
}
