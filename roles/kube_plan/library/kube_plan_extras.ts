import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import type { Extras } from '../lib/summary.js'

export const kubePlanExtras = defineControl({
  name: 'kube_plan_extras',
  doc: {
    summary: 'Add objects of the cluster and warnings to the plan',
    description: 'It prints the warnings. Use it with `run_once`.',
    examples: ['- kube_plan_extras: { delete: [ConfigMap shop/prices] }\n  run_once: true'],
  },
  args: z.strictObject({
    apply: z.array(text).default([]).describe('The objects that are new in the inventory.'),
    delete: z.array(text).default([]).describe('The objects that are deleted.'),
    warnings: z.array(text).default([]).describe('What stays, although it differs from the inventory.'),
  }),
  sets: ['kube_plan_extras'],
  run({ warnings, ...names }, { scope }) {
    const earlier = (scope.lookup('kube_plan_extras')?.value ?? []) as readonly Extras[]
    const objects = (['apply', 'delete'] as const).flatMap((action) =>
      names[action].map((name) => ({ action, name })),
    )
    return {
      facts: { kube_plan_extras: [...earlier, { objects, warnings }] },
      ...(warnings.length > 0 && { says: warnings }),
    }
  },
})
