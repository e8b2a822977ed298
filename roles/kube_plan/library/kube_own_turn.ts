import { defineControl, z } from 'tsplay'
import { clusterArguments, typed } from 'tsplay/roles/lib/plan/arguments.js'
import { clusterOf } from 'tsplay/roles/lib/plan/cluster.js'
import { withEntries } from 'tsplay/roles/lib/plan/record.js'
import { entriesOf } from 'tsplay/roles/lib/plan/summary.js'
import { schedule } from 'tsplay/roles/lib/plan/turns.js'
import type { Change } from 'tsplay/roles/lib/state/request.js'

export const kubeOwnTurn = defineControl({
  name: 'kube_own_turn',
  doc: {
    summary: 'Plan the change of one node, in a play that has its own batches',
    description: 'Sets `kube_own_turn`, and records its steps for the plan of check mode.',
    examples: [
      '- kube_own_turn: { spec: "<%= kube_spec %>", state: "<%= kube_state %>", change: { action: restart, stops: service } }',
    ],
  },
  args: z.strictObject({
    ...clusterArguments,
    change: typed<Omit<Change, 'host'>>('See `Change` in lib/state/request.ts.'),
  }),
  sets: ['kube_own_turn', 'kube_plan_steps'],
  run({ spec, state, change }, control) {
    const phases = [{ name: 'own' as const, changes: [{ ...change, host: control.host }] }]
    const batches = schedule(clusterOf(spec, state), { phases })
    return {
      facts: {
        kube_own_turn: batches[0]!.turns[0],
        kube_plan_steps: withEntries(control, entriesOf(batches, 0)),
      },
    }
  },
})
