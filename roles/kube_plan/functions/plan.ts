import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { agentLimit, batchesOf } from 'tsplay/roles/lib/plan/batches.js'
import { clusterOf } from 'tsplay/roles/lib/plan/cluster.js'
import { outlineOf } from 'tsplay/roles/lib/plan/outline.js'
import { sharedSettings } from 'tsplay/roles/lib/plan/own-settings.js'
import type { Plan } from 'tsplay/roles/lib/plan/plan.js'
import { oldDataProblems } from 'tsplay/roles/lib/plan/rules/restore.js'
import {
  type Extras,
  entriesOf,
  type Recorded,
  type Summary,
  stepsOf,
  summaryOf,
} from 'tsplay/roles/lib/plan/summary.js'
import { actionText, planLines } from 'tsplay/roles/lib/plan/text.js'
import type { Turn } from 'tsplay/roles/lib/plan/turns.js'
import type { PhaseName } from 'tsplay/roles/lib/state/phase-names.js'
import type { Change, Phase } from 'tsplay/roles/lib/state/request.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

/** The result of the module kube_plan. It has no batches if the task failed. */
type Registered = Partial<Plan> & { readonly time?: number }

type Planned = HostVars<{
  kube_plan?: Registered | null
  kube_earlier_plans?: readonly Registered[]
  kube_plan_steps?: readonly Recorded[]
  kube_own_settings?: readonly string[]
  kube_plan_extras?: readonly Extras[]
}>

function latestPlan(hosts: Hosts, hostvars: Planned): Registered {
  let latest: Registered = {}
  for (const host of hosts) {
    const plan = hostvars[host]!.kube_plan
    if ((plan?.time ?? 0) > (latest.time ?? 0)) latest = plan!
  }
  return latest
}

/** Returns the batches of a phase of the latest plan, as lists of hosts. */
export const kubeBatches = pure((phase: PhaseName, hosts: Hosts, hostvars: Planned): string[][] =>
  (latestPlan(hosts, hostvars).batches ?? [])
    .filter((batch) => batch.phase === phase)
    .map(({ turns }) => turns.map(({ host }) => host)),
)

/** Returns the hosts that the latest plan joins to a running cluster. */
export const kubePlannedJoins = pure((hosts: Hosts, hostvars: Planned): string[] => {
  const plan = latestPlan(hosts, hostvars)
  return plan.answers ? kubeJoinsOf([plan]) : []
})

/** Returns the hosts that these plans join. */
export const kubeJoinsOf = pure((plans: readonly (Registered | null)[]): string[] =>
  plans
    .flatMap((plan) => plan?.batches ?? [])
    .flatMap(({ turns }) => turns.flatMap(({ action, host }) => (action === 'join' ? host : []))),
)

/** Returns the turn of a host in a phase, or null. */
export const kubeTurn = pure(
  (plan: Registered | null | undefined, phase: PhaseName, host: string): Turn | null => {
    for (const batch of plan?.batches ?? []) {
      const turn = batch.phase === phase && batch.turns.find((each) => each.host === host)
      if (turn) return turn
    }
    return null
  },
)

/** Returns the value of `tsplay_step`, which names the turn in the output. */
export const kubeStepName = pure(({ action, drain, host }: Turn): string[] => [
  actionText(action, drain),
  host,
])

/** Whether a plan has a step. */
export const kubeHasSteps = pure(({ batches = [] }: Registered): boolean =>
  batches.some(({ turns }) => turns.some(({ action }) => action !== 'none')),
)

/** Whether a plan has a step, or changes a setting. */
export const kubeHasChanges = pure(
  (plan: Registered): boolean =>
    kubeHasSteps(plan) ||
    (plan.batches ?? []).some(({ turns }) => turns.some(({ change }) => change.settings?.length)),
)

/** Whether a plan creates the cluster. */
export const kubeCreates = pure(({ batches = [] }: Registered): boolean =>
  batches.some(({ turns }) => turns.some(({ action }) => action === 'create')),
)

/** Returns a phase in which each of the hosts gets the same change. */
export const kubePhase = pure(
  (name: PhaseName, hosts: Hosts, change: Omit<Change, 'host'>): Phase => ({
    name,
    changes: hosts.map((host) => ({ ...change, host })),
  }),
)

/** Returns a phase with the change that each host has in a variable. A host without one has no turn. */
export const kubePhaseOf = pure(
  <Variable extends string>(
    name: PhaseName,
    hosts: Hosts,
    hostvars: HostVars<Record<NoInfer<Variable>, Change | null | undefined>>,
    variable: Variable,
  ): Phase => ({
    name,
    changes: hosts.flatMap((host) => hostvars[host]![variable] ?? []),
  }),
)

/**
 * Builds the set_summary arguments from the plans of the playbook, and from the steps that hosts have recorded outside it.
 * A real run has done all but the latest plan.
 */
export const kubePlanSummary = pure(
  (input: {
    hostvars: Planned
    ansible_play_hosts_all: Hosts
    ansible_play_hosts: Hosts
    ansible_check_mode?: boolean
  }) => {
    const { ansible_play_hosts_all: all, hostvars, ansible_check_mode: isCheck = true } = input
    const active = new Set(input.ansible_play_hosts)
    const { kube_earlier_plans: earlier = [] } = hostvars[all[0]!]!
    // A host that is down has no extras.
    const extras = all
      .map((host) => hostvars[host]!.kube_plan_extras ?? [])
      .reduce((longest, each) => (each.length > longest.length ? each : longest))
    const plans = [...(isCheck ? earlier : []), latestPlan(all, hostvars)]
    const planned = plans.flatMap(({ batches = [], time = 0 }) => entriesOf(batches, time))
    const skipped = plans.at(-1)!.skips ?? []
    const others = [...plans, ...extras].flatMap((each) => each.warnings ?? [])
    const warnings = [...new Set([...skipped.map(({ warning }) => warning), ...others])]
    const objects = extras.flatMap((each) => each.objects ?? [])
    const inputs = extras.findLast((each) => each.inputs)?.inputs
    const recorded = isCheck ? all.flatMap((host) => hostvars[host]!.kube_plan_steps ?? []) : []
    const failed = all.filter((host) => !active.has(host))
    const data: Summary = {
      ...summaryOf([...recorded, ...planned]),
      ...(objects.length > 0 && { objects }),
      ...(inputs && { inputs }),
      ...(skipped.length > 0 && { skipped: skipped.map(({ host }) => host) }),
      warnings,
      failed,
    }
    const risks = [...plans, ...extras].flatMap((each) => each.risks ?? [])
    const turns = plans.flatMap(({ batches = [] }) => batches.flatMap((batch) => batch.turns))
    const marks = planned.filter(({ phase }) => phase === 'marks')
    const outline = outlineOf(data, {
      turns,
      risks,
      estimates: plans.flatMap(({ estimates = [] }) => estimates),
      isRunning: !isCheck,
      marked: marks.flatMap(({ settings, nodes }) => (settings.length > 0 ? nodes : [])),
      converges: plans.some(({ converges }) => converges),
      steps: stepsOf([...recorded, ...planned]),
      answers: plans.at(-1)!.answers ?? true,
      names: Object.assign({}, ...plans.map(({ names }) => names)),
      distribution: plans.at(-1)!.distribution ?? 'Kubernetes',
      servers: plans.at(-1)!.servers,
      ownSettings: sharedSettings(all.map((host) => [host, hostvars[host]!.kube_own_settings ?? []])),
    })
    return { title: 'Plan', lines: planLines(data), data, outline }
  },
)

/** Whether a change needs precautions that its planned turn lacks. */
export const kubeExceedsTurn = pure(
  ({ stops, keepsKubelet = false }: Partial<Change>, { change }: Turn): boolean =>
    stops !== undefined && (change.stops === undefined || (change.keepsKubelet === true && !keepsKubelet)),
)

/** Returns batches in which these agents may restart. An agent that was not read counts as running. */
export const kubeAgentBatches = pure((spec: Spec, state: State, agents: Hosts): string[][] => {
  const cluster = clusterOf(spec, state)
  const paced = { ...cluster, isRunning: (host: string) => state.hosts[host]?.running ?? true }
  const changes = agents.map((host): Change => ({ host, action: 'restart' }))
  return batchesOf(paced, changes, agentLimit(cluster, {})).map((batch) => batch.map(({ host }) => host))
})

export const kubeOldDataProblems = pure(oldDataProblems)
