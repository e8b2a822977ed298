import type { Phase, Request } from 'tsplay/roles/kube_state/lib/request.js'
import type { Plan } from './lib/plan.js'
import type { Extras, Recorded, Summary } from './lib/summary.js'
import type { Turn } from './lib/turns.js'

export interface Params {
  kube_request?: Request
  kube_plan_stage?: 'check' | 'first' | 'prepared'
  /** The steps of this host outside the phases. Default: none. */
  kube_plan_steps?: readonly Recorded[]
  kube_joins: readonly Phase[]
}

export interface Inputs {
  /** The summaries that `tsplay apply` has shown. */
  tsplay_approved: readonly { data?: Partial<Summary> }[]
}

export interface Results {
  /** The latest plan. Null after a new survey. */
  kube_plan: (Plan & { time: number }) | null
  /** The objects and warnings that the plan shows beside its steps. */
  kube_plan_extras: readonly Extras[]
  /** The turn of this host in a play without a phase. */
  kube_own_turn: Turn
  /** The joins that are planned together with a removal. */
  kube_join_phases: readonly Phase[]
  kube_earlier_plans: readonly Results['kube_plan'][]
}
