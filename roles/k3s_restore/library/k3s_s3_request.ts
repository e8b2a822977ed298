import { defineControl, z } from 'tsplay'
import { snapshotListUrl } from '../lib/s3.js'

export const k3sS3RequestModule = defineControl({
  name: 'k3s_s3_request',
  doc: {
    summary: 'Create a signed S3 request that lists the snapshots of k3s',
    description:
      'Returns `url`, which is valid for 15 minutes, or null if the settings have no bucket or no keys. Sends nothing. Use ' +
      'it with `no_log`.',
    examples: [
      '- k3s_s3_request: { settings: { bucket: b, access-key: k, secret-key: s } }\n  no_log: true\n  register: request',
    ],
  },
  args: z.strictObject({
    settings: z
      .record(z.string(), z.unknown())
      .describe('The settings `etcd-s3-…` of k3s, without this prefix.'),
  }),
  readOnly: true,
  run: ({ settings }) => ({ fields: { url: snapshotListUrl(settings, new Date()) ?? null } }),
})
