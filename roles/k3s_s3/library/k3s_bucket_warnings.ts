import { defineControl, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { newClusterWarnings } from '../lib/warnings.js'

export const k3sBucketWarnings = defineControl({
  name: 'k3s_bucket_warnings',
  doc: {
    summary: 'Warn of the effects of a new cluster on the snapshots in S3',
    examples: ['- k3s_bucket_warnings: { settings: {}, objects: [], problem: null, has_token: true }'],
  },
  args: z.strictObject({
    settings: z.record(z.string(), z.unknown()).describe('The settings of the first server.'),
    objects: z
      .array(z.looseObject({ name: text }))
      .nullable()
      .describe('From `k3s_bucket_list`.'),
    problem: text.nullable().describe('From `k3s_bucket_list`.'),
    has_token: bool.describe('Whether the inventory has the token.'),
  }),
  readOnly: true,
  run: (cluster) => ({ warnings: newClusterWarnings(cluster) }),
})
