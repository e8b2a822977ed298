import { z } from 'tsplay'
import { text } from 'tsplay/kit'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'

/** `objectsIn` has checked the fields. */
export const kubeObject = z.looseObject({}) as unknown as z.ZodType<KubeObject>

/** The objects of one manifest, chart or namespace. */
export const source = z.strictObject({
  label: z.string(),
  namespace: text.describe('Namespace of objects that do not set one.'),
  state: z.enum(['present', 'absent', 'unmanaged']),
  objects: z.array(kubeObject),
  file: z.enum(['read', 'empty']).optional().describe('Set for a file or a download.'),
})

export type Source = z.output<typeof source>
