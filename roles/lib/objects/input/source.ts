import { z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'

/** `objectsIn` has checked the fields. */
export const kubeObject = z.looseObject({}) as unknown as z.ZodType<KubeObject>

const ignoredField = z.strictObject({ field: text, kind: text.optional(), name: text.optional() })

export type IgnoredField = z.output<typeof ignoredField>

export const ignoredFields = z.array(
  z.union([text.transform((field): IgnoredField => ({ field })), ignoredField]),
)

const valuesLayer = z.union([
  z.strictObject({ values: z.record(z.string(), z.unknown()) }),
  z.strictObject({ name: text, ciphertext: z.string() }),
])

/** A values file, or the `values` of a chart. */
export type ValuesLayer = z.output<typeof valuesLayer>

const login = z.strictObject({ username: text, password: text })

export type Login = z.output<typeof login>

/** The fields of a source or a chart that has secrets. */
export const secretFields = {
  login: login.optional().describe('The login for the repository or the registry of its chart.'),
  values_layers: z
    .array(valuesLayer)
    .optional()
    .describe('The values of its chart in their order, if some are encrypted.'),
  secrets: z.array(z.string()).optional().describe('Its values that were encrypted. The module sets them.'),
}

/** The objects of one manifest, chart or namespace. */
export const source = z.strictObject({
  label: z.string(),
  namespace: text.describe('Namespace of objects that do not set one.'),
  state: z.enum(['present', 'initial', 'absent', 'unmanaged']),
  objects: z.array(kubeObject),
  file: z.enum(['read', 'empty']).optional().describe('Set for a file or a download.'),
  error: z.string().optional().describe('Why it cannot be parsed.'),
  origin: text.optional().describe('The name of its item of `cluster_manifests`.'),
  ignore_fields: ignoredFields.optional().describe('The fields that are set only in a new object.'),
  ciphertext: z.string().optional().describe('The text of an encrypted manifest, in place of `objects`.'),
  ...secretFields,
  chart_secrets: z
    .array(kubeObject)
    .optional()
    .describe('The Secrets of its HelmCharts and HelmChartConfigs.'),
  exposed: z
    .array(z.strictObject({ object: kubeObject, in_values: bool, secrets: z.array(z.string()) }))
    .optional()
    .describe('The secrets that are plain text in these. The module sets them.'),
  update_crds: bool.optional().describe('Apply the `crds/` of its chart.'),
})

export type Source = z.output<typeof source>
