import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, nameList } from 'tsplay/kit'
import { clusterArguments, typed } from 'tsplay/roles/lib/plan/arguments.js'
import { planOf } from 'tsplay/roles/lib/plan/plan.js'
import { now } from 'tsplay/roles/lib/plan/record.js'
import type { Summary } from 'tsplay/roles/lib/plan/summary.js'
import type { Request } from 'tsplay/roles/lib/state/request.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

export const kubePlan = defineControl({
  name: 'kube_plan',
  doc: {
    summary: 'Plan the changes of an operation',
    description:
      'Returns `batches`, `warnings`, and `needs`: the parts of the state to read before planning again. Fails if a rule refuses a change. Changes nothing.',
    examples: [
      '- kube_plan: { spec: "<%= kube_spec %>", state: "<%= kube_state %>", request: { phases: [] } }\n  register: kube_plan',
    ],
  },
  args: z.strictObject({
    ...clusterArguments,
    request: typed<Request>('The changes, by phase: see `Request` in lib/state/request.ts.'),
    absent: typed<State['absent']>('The agents that do not answer.').optional(),
    volumes: typed<State['volumes']>('The volumes of the cluster.').optional(),
    moves: typed<State['moves']>('The moves of volumes, from `kube_volume_plan`.').optional(),
    silenced: typed<State['silenced']>('The nodes that have stopped reporting.').optional(),
    pods: typed<State['pods']>('The pods that hold up a drain.').optional(),
    workloads: typed<State['workloads']>('Where the workloads run.').optional(),
    metrics: typed<State['metrics']>('The metrics of the API servers.').optional(),
    discard_volumes: bool.default(false).describe('Accept the loss of volumes.'),
    discard_claims: nameList.default([]).describe('Accept the loss of these volumes.'),
    force_drain: bool.default(false).describe('Continue after a failed drain.'),
    approved: typed<readonly { data?: Partial<Summary> }[]>(
      'The summaries that `tsplay apply` has shown.',
    ).optional(),
    stage: z
      .enum(['check', 'first', 'prepared'])
      .default('first')
      .describe(
        '`check`: only return the `problems`, because another plan follows. `prepared`: the hosts have been prepared.',
      ),
  }),
  readOnly: true,
  run({
    spec,
    state,
    request,
    absent,
    volumes,
    moves,
    silenced,
    pods,
    workloads,
    metrics,
    discard_volumes: discardVolumes,
    discard_claims: discardClaims,
    force_drain: forceDrain,
    approved,
    stage,
  }) {
    const known = {
      ...state,
      absent,
      volumes,
      moves,
      silenced,
      ...(stage === 'check' ? { pods: [], metrics: [] } : { pods, workloads, metrics }),
    }
    const plan = planOf(spec, known, {
      ...request,
      discardVolumes,
      discardClaims,
      forceDrain,
      approved: approved?.flatMap(({ data }) => data?.steps ?? []),
    })
    if (stage === 'check') return { fields: { ...plan, time: 0 } }
    const { problems, needs } = plan
    const outcome = stage === 'prepared' ? 'No node was restarted' : 'Nothing was changed'
    if (problems.length > 0) throw new ModuleFailure(plan.reasons, { problems }).concluding(outcome)
    return {
      fields: { ...plan, time: now() },
      warnings: needs.length === 0 ? plan.cautions : [],
    }
  },
})
