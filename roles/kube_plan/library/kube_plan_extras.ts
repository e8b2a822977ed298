import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, problemText, reason, text, withDefaultCode } from 'tsplay/kit'
import { setting } from 'tsplay/roles/lib/plan/arguments.js'
import { deletionProblems } from 'tsplay/roles/lib/plan/rules/approval.js'
import type { Extras } from 'tsplay/roles/lib/plan/summary.js'

export const kubePlanExtras = defineControl({
  name: 'kube_plan_extras',
  doc: {
    summary: 'Add objects of the cluster and warnings to the plan',
    description:
      'It prints the warnings. In `tsplay apply`, it refuses a deletion that the approved plan lacks. Use it with `run_once`.',
    examples: ['- kube_plan_extras: { delete: [ConfigMap shop/prices] }\n  run_once: true'],
  },
  args: z.strictObject({
    objects: z
      .array(
        z.strictObject({
          action: z.enum(['apply', 'change', 'delete', 'forget', 'await']),
          name: text,
          note: text.optional(),
          keys: z.array(setting).optional(),
          loses: bool.optional(),
          unread: bool.optional(),
          source: text.optional(),
          images: z.array(text).optional(),
          chart: text.optional(),
          version: text.optional(),
        }),
      )
      .default([])
      .describe('The steps that `kube_objects` has planned and checked.'),
    inputs: text.nullable().default(null).describe('Its digest of the manifests.'),
    apply: z.array(text).default([]).describe('The objects that are new in the inventory.'),
    delete: z.array(text).default([]).describe('The objects that are deleted.'),
    warnings: z.array(reason).default([]).describe('What stays, although it differs from the inventory.'),
    code: text.default('objects').describe('The code of the warnings that have none.'),
    risks: z.array(text).default([]).describe('Those of the warnings that name a loss or an outage.'),
  }),
  sets: ['kube_plan_extras'],
  run({ objects: checked, inputs, warnings, code, risks, ...names }, { scope }) {
    const approved = scope.lookup('tsplay_approved')?.value as readonly { data?: Extras }[] | undefined
    const [problem] = approved
      ? deletionProblems(
          approved.map(({ data }) => data),
          names.delete,
        )
      : []
    if (problem !== undefined) throw new ModuleFailure([problem])
    const earlier = (scope.lookup('kube_plan_extras')?.value ?? []) as readonly Extras[]
    const objects = (['apply', 'delete'] as const).flatMap((action) =>
      names[action].map((name) => ({ action, name, ...(action === 'delete' && { loses: true }) })),
    )
    return {
      facts: {
        kube_plan_extras: [
          ...earlier,
          {
            objects: [...checked, ...objects],
            warnings: warnings.map(problemText),
            risks,
            ...(inputs && { inputs }),
          },
        ],
      },
      warnings: withDefaultCode(code, warnings),
    }
  },
})
