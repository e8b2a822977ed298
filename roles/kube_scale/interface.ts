import type { ResultOf } from 'tsplay/roles/kube_cluster/lib/result.js'
import type { kubeReplacementPlanModule } from './library/kube_replacement_plan.js'
import type { kubeScalePlanModule } from './library/kube_scale_plan.js'

export interface Results {
  kube_scale: ResultOf<typeof kubeScalePlanModule>
  kube_replacement: ResultOf<typeof kubeReplacementPlanModule>
}

export interface Variables {
  kube_scale_removals: readonly string[]
}
