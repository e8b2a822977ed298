import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { setting } from 'tsplay/roles/lib/plan/arguments.js'
import { withEntries } from 'tsplay/roles/lib/plan/record.js'
import { actions } from 'tsplay/roles/lib/state/request.js'

export const kubePlanStep = defineControl({
  name: 'kube_plan_step',
  doc: {
    summary: 'Record a step or changed settings for the plan of check mode',
    description: 'For steps that come before the plan is made, such as the start of stopped servers.',
    examples: ['- kube_plan_step: { action: reboot }\n  when: ansible_check_mode'],
  },
  args: z.strictObject({
    action: z.enum(actions).default('none').describe('The step. `none` records only settings.'),
    nodes: z.array(text).optional().describe('The nodes of the step. Default: this host.'),
    note: text.nullable().default(null).describe('A detail, shown in parentheses.'),
    settings: z
      .array(setting)
      .default([])
      .describe(
        'Changed settings, with their secrets masked. null: not set. Without values, only the name is shown.',
      ),
  }),
  sets: ['kube_plan_steps'],
  run({ nodes, ...step }, control) {
    const steps = withEntries(control, [{ ...step, nodes: nodes ?? [control.host] }])
    return { facts: { kube_plan_steps: steps } }
  },
})
