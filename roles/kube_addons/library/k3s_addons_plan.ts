import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { recordedLines } from '../lib/lines.js'
import { type NamespaceRequest, namespaceSource, podSecurityProblem } from '../lib/namespaces.js'
import { planAddons } from '../lib/plan.js'

const object = z.looseObject({
  apiVersion: text,
  kind: text,
  metadata: z.looseObject({ name: text, namespace: text.optional() }),
})
const quantities = z.record(z.string(), z.union([z.string(), z.number()]))
const namespace: z.ZodType<NamespaceRequest | null> = z
  .strictObject({
    pod_security: z.union([z.string(), z.record(z.string(), z.string())]).optional(),
    quota: quantities.optional(),
    limits: z.union([z.array(z.unknown()), z.record(z.string(), z.unknown())]).optional(),
    labels: z.record(z.string(), z.unknown()).optional(),
    annotations: z.record(z.string(), z.unknown()).optional(),
  })
  .nullable()

export const k3sAddonsPlanModule = defineControl({
  name: 'k3s_addons_plan',
  doc: {
    summary: 'Plan which objects of the cluster to apply and which to delete',
    description:
      'Returns `bases` (namespaces and custom resource definitions, to apply first), `others` (to apply next), `deleted` and ' +
      '`kept`. `requested` and `dropped` have one line for each object. Changes nothing.',
    examples: [
      '- k3s_addons_plan: { sources: [], namespaces: { shop: { pod_security: restricted, limits: { cpu: 500m } } } }\n  register: plan',
    ],
  },
  args: z.strictObject({
    sources: z
      .array(
        z.strictObject({
          label: text,
          namespace: text.describe('Namespace of objects that do not set one.'),
          state: z.enum(['present', 'absent']),
          objects: z.array(object),
        }),
      )
      .describe('Manifests and charts.'),
    namespaces: z
      .record(z.string(), namespace)
      .default({})
      .describe('Namespaces, in the format of the variable `cluster_namespaces`.'),
    recorded: z.string().default('').describe('The ConfigMap with the objects of earlier runs, as JSON.'),
    others: z.array(text).default([]).describe('The requested releases and files, as lines of the record.'),
    scope: z
      .enum(['nothing', 'objects', 'all'])
      .default('objects')
      .describe('What to delete if it is no longer requested.'),
    discard_data: bool.default(false).describe('With `scope: all`, also delete objects that hold data.'),
    holders: z
      .array(z.strictObject({ label: text, release: text.nullable() }))
      .optional()
      .describe('The result of `kube_data_objects`.'),
    files: z
      .array(z.strictObject({ name: text, lines: z.array(text) }))
      .default([])
      .describe('The files of `extra_manifests` on the servers.'),
  }),
  once: true,
  readOnly: true,
  run({ sources, namespaces, recorded, discard_data: discardData, ...options }) {
    for (const [name, request] of Object.entries(namespaces)) {
      const problem = podSecurityProblem(request ?? {})
      if (problem !== undefined) throw new ModuleFailure(`cluster_namespaces.${name}: ${problem}`)
    }
    const all = [
      ...Object.entries(namespaces).map(([name, request]) => namespaceSource(name, request)),
      ...sources,
    ]
    const plan = planAddons(all, recordedLines(recorded), { ...options, discardData })
    if (plan.duplicates.length > 0)
      throw new ModuleFailure(`requested more than once: ${plan.duplicates.join(', ')}. Nothing was applied`)
    return { fields: { ...plan } }
  },
})
