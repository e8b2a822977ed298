import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { withEntries } from 'tsplay/roles/lib/plan/record.js'

export const kubeCheckStep = defineControl({
  name: 'kube_check_step',
  doc: {
    summary: 'Add the repetition of a check to the steps of the plan',
    description: 'The run ticks the step at the end of the play.',
    examples: ["- kube_check_step: { phase: check-nodes, note: 'unfinished: pod network' }"],
  },
  args: z.strictObject({
    phase: z
      .enum(['check-nodes', 'check-dns', 'check-controllers'])
      .describe('Distinguishes the steps of different plays.'),
    note: text.describe('What is checked.'),
  }),
  sets: ['kube_plan_steps'],
  run: ({ phase, note }, control) => ({
    facts: {
      kube_plan_steps: withEntries(control, [
        { action: 'check', phase, note, nodes: [control.host], settings: [] },
      ]),
    },
    fields: { ansible_facts: { tsplay_step: [phase, control.host] } },
  }),
})
