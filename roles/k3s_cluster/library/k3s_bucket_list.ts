import { defineModule, z } from 'tsplay'
import type { StoredObject } from 'tsplay/roles/lib/k3s/s3/answers.js'
import { bucketArgs } from 'tsplay/roles/lib/k3s/s3/args.js'
import { bucketOf } from 'tsplay/roles/lib/k3s/s3/bucket.js'
import { clientOf, listObjects, problemOf } from 'tsplay/roles/lib/k3s/s3/client.js'

type Listing = { objects: StoredObject[] | null; problem: string | null }

export const k3sBucketList = defineModule({
  name: 'k3s_bucket_list',
  doc: {
    summary: 'List the folder in S3 that has the snapshots of k3s',
    description: 'Returns `objects`, or null and a `problem`. Changes nothing. Use it with `no_log`.',
    examples: [
      '- k3s_bucket_list: { settings: { bucket: b, access-key: k, secret-key: s } }\n  no_log: true\n  register: listing',
    ],
  },
  args: z.strictObject(bucketArgs),
  async probe(host, { settings, timeout }): Promise<Listing> {
    const bucket = bucketOf(settings)
    if (!bucket) return { objects: null, problem: 'the inventory has no bucket or no keys for S3' }
    try {
      return { objects: await listObjects(await clientOf(host, bucket, timeout), bucket), problem: null }
    } catch (error) {
      return { objects: null, problem: problemOf(bucket, error) }
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_, listing) => listing,
})
