import { defineModule, z } from 'tsplay'
import { creation, mustRun, path, shellScript, text } from 'tsplay/kit'
import { bucketArgs } from 'tsplay/roles/lib/k3s/s3/args.js'
import { bucketOf, objectUrl } from 'tsplay/roles/lib/k3s/s3/bucket.js'
import { clientOf, problemOf } from 'tsplay/roles/lib/k3s/s3/client.js'

const discardScript = shellScript('k3s-bucket-discard', 'apply', ['part'], 'rm -f -- "$part"')
const publishScript = shellScript('k3s-bucket-publish', 'apply', ['part', 'dest'], 'mv -f -- "$part" "$dest"')

export const k3sBucketDownload = defineModule({
  name: 'k3s_bucket_download',
  doc: {
    summary: 'Download a snapshot of k3s from S3',
    description:
      'Always downloads. If that fails, it leaves no file, and returns a `problem`. Use it with `no_log`.',
    examples: [
      '- k3s_bucket_download: { settings: { bucket: b, access-key: k, secret-key: s }, name: a.zip, dest: /root/a.zip }\n  no_log: true\n  register: download',
    ],
  },
  args: z.strictObject({
    ...bucketArgs,
    settings: bucketArgs.settings.refine(
      (settings) => bucketOf(settings) !== undefined,
      'needs a bucket and keys',
    ),
    name: text.describe('The name of the object in the folder.'),
    dest: path.describe('The file on the server. Its directory must exist.'),
  }),
  probe: async () => ({}),
  diff: ({ dest }) => ({ summary: [creation(dest)], data: undefined }),
  async apply(
    host,
    { settings, timeout, name, dest },
  ): Promise<{ changed: boolean; problem: string | null }> {
    const bucket = bucketOf(settings)!
    const part = dest.replace(/[^/]*$/, '.download')
    await mustRun(host, discardScript({ part }), `delete ${part}`)
    try {
      const client = await clientOf(host, bucket, timeout)
      await client.save(host, objectUrl(bucket, new Date(), name), part)
    } catch (error) {
      await host.cleanUp(discardScript({ part }))
      return { changed: false, problem: problemOf(bucket, error) }
    }
    await mustRun(host, publishScript({ part, dest }), `write ${dest}`)
    return { changed: true, problem: null }
  },
})
