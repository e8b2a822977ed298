import { defineModule, z } from 'tsplay'
import { text } from 'tsplay/kit'
import type { StoredObject } from 'tsplay/roles/lib/k3s/s3/answers.js'
import { bucketArgs } from 'tsplay/roles/lib/k3s/s3/args.js'
import { bucketOf } from 'tsplay/roles/lib/k3s/s3/bucket.js'
import { clientOf, foreignObjects, listObjects, problemOf } from 'tsplay/roles/lib/k3s/s3/client.js'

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
  args: z.strictObject({
    ...bucketArgs,
    prefix: text.default('').describe('The start of the names to list.'),
    except_cluster: text
      .default('')
      .describe('Leave out the uploads of the cluster with this UID of kube-system.'),
  }),
  async probe(host, { settings, timeout, prefix, except_cluster: cluster }): Promise<Listing> {
    const bucket = bucketOf(settings)
    if (!bucket) return { objects: null, problem: 'the inventory has no bucket or no keys for S3' }
    try {
      const client = await clientOf(host, bucket, timeout)
      const all = (await listObjects(client, bucket)).filter(({ name }) => name.startsWith(prefix))
      return { objects: cluster ? await foreignObjects(client, bucket, all, cluster) : all, problem: null }
    } catch (error) {
      return { objects: null, problem: problemOf(bucket, error) }
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_, listing) => listing,
})
