import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { pruningProblems } from 'tsplay/roles/lib/k3s/s3/pruning.js'

export const k3sBucketCheck = defineControl({
  name: 'k3s_bucket_check',
  doc: {
    summary: 'Check that uploads to S3 prune no snapshots of another cluster',
    examples: ['- k3s_bucket_check: { settings: {}, objects: [], problem: null }'],
  },
  args: z.strictObject({
    settings: z.record(z.string(), z.unknown()).describe('The settings of the server.'),
    objects: z
      .array(z.looseObject({ name: text }))
      .nullable()
      .describe('From `k3s_bucket_list`.'),
    problem: text.nullable().describe('From `k3s_bucket_list`.'),
    discard_snapshots: bool.default(false).describe('Accept that it prunes those of another cluster.'),
  }),
  readOnly: true,
  run(cluster) {
    const problems = pruningProblems(cluster)
    if (problems.length > 0) throw new ModuleFailure(problems).concluding('Nothing was changed')
    return {}
  },
})
