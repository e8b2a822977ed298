import { createHash, getFips } from 'node:crypto'
import type { Readable } from 'node:stream'
import { z } from 'zod'
import type { ResultFields } from '../../kit/module.js'
import type { Content } from './content.js'

/** The `checksum_algorithm` argument of modules that return a file's `checksum`. */
export const checksumAlgorithm = z
  .enum(['sha256', 'sha1'])
  .default('sha256')
  .describe(
    'Algorithm of `checksum` in the result. In playbooks with Jinja the default is Ansible’s: `sha1`, which also ' +
      'returns `md5sum`.',
  )

export const ansibleChecksum = { checksum_algorithm: 'sha1' } as const

/** Returns `checksum` and `md5sum` as Ansible does. `md5sum` is null in FIPS mode, which disables MD5. */
export async function ansibleSums(bytes: Readable | readonly Buffer[]): Promise<ResultFields> {
  const sha1 = createHash('sha1')
  const md5 = getFips() ? undefined : createHash('md5')
  for await (const chunk of bytes) for (const hash of [sha1, md5]) hash?.update(chunk as Buffer)
  return { checksum: sha1.digest('hex'), md5sum: md5?.digest('hex') ?? null }
}

/** Caches checksums by SHA-256, so that a large file is read only once for all hosts. */
const largeFileSums = new Map<string, Promise<ResultFields>>()

/** Returns the result fields that replace the SHA-256, or no fields if the algorithm is SHA-256. */
export async function reportedSums(algorithm: string, content: Content): Promise<ResultFields> {
  if (algorithm === 'sha256') return {}
  if (content.bytes) return ansibleSums([content.bytes])
  return largeFileSums.getOrInsertComputed(content.sha256, () => ansibleSums(content.stream()))
}

/** Drops the SHA-256 from a write result, so that it does not override the checksum from `reportedSums`. */
export function withoutWriteChecksum(
  args: { readonly checksum_algorithm: string },
  written: ResultFields,
): ResultFields {
  const { checksum: _, ...others } = written
  return args.checksum_algorithm === 'sha256' ? written : others
}
