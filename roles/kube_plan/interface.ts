import type { Membership, MembershipRequest } from 'tsplay/roles/lib/membership/members.js'
import type { Check } from 'tsplay/roles/lib/plan/checks.js'
import type { Plan } from 'tsplay/roles/lib/plan/plan.js'
import type { Extras, Recorded, Summary } from 'tsplay/roles/lib/plan/summary.js'
import type { Turn } from 'tsplay/roles/lib/plan/turns.js'
import type { Phase, Request } from 'tsplay/roles/lib/state/request.js'
import type { MovePlan } from 'tsplay/roles/lib/volumes/move/plan.js'

/** What a command asks of playbooks/parts/converge.yaml. */
export interface Operation {
  /** What may change on nodes: `all` that differs from the inventory, only their `version`, or only that hosts `joins`. */
  readonly changes: 'all' | 'version' | 'joins' | 'none'
  readonly removes: MembershipRequest['removes']
  readonly reset?: MembershipRequest['reset']
  /** Whether it applies labels, taints, manifests and charts. */
  readonly addons: boolean
}

export interface Params {
  kube_operation: Operation
  /** The names of the command line. Default: none. */
  kube_requested_names?: readonly string[]
  /** Whether the hosts have joined. Default: false. */
  kube_after_joins?: boolean
  /** The server that reads the record of unfinished removals. */
  kube_leaving_reader: string
  kube_request?: Request
  kube_plan_stage?: 'check' | 'first' | 'prepared'
  /** The steps of this host outside the phases. Default: none. */
  kube_plan_steps?: readonly Recorded[]
  kube_joins: readonly Phase[]

  /** The checks that the play runs. */
  kube_checks: readonly Check[]
  kube_failed_check: Check
  /** Whether the play has waited for the network plugin, if the inventory has one. Default: false. */
  kube_awaited_plugin?: boolean
}

export interface Inputs {
  /** Whether a real run shows its plan. */
  tsplay_announces: boolean
  /** The summaries that `tsplay apply` has shown. */
  tsplay_approved: readonly { data?: Partial<Summary> }[]
}

export interface Results {
  kube_membership: Membership & { api_host: string | null }
  kube_pools: Pick<Membership, 'spare' | 'kept'>
  kube_spare_record: { json?: string | null }
  kube_leaving_record: { json?: string | null }
  kube_volume_moves: { plan?: MovePlan }
  /** The latest plan. Null after a new survey. */
  kube_plan: (Plan & { time: number }) | null
  /** The objects and warnings that the plan shows beside its steps. */
  kube_plan_extras: readonly Extras[]
  /** The workloads that were available before the first drain or reboot. Null once they are checked. */
  kube_available: readonly string[] | null
  /** The turn of this host in a play without a phase. */
  kube_own_turn: Turn
  /** The joins that are planned together with a removal. */
  kube_join_phases: readonly Phase[]
  /** The plan with these joins. */
  kube_join_plan: Results['kube_plan']
  kube_earlier_plans: readonly Results['kube_plan'][]
}
