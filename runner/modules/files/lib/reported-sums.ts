import { createHash, getFips } from 'node:crypto'
import type { Readable } from 'node:stream'
import { z } from 'zod'
import type { ResultFields } from '../../kit/module.js'
import type { Content } from './content.js'

/** The argument of modules that return the `checksum` of a file. */
export const checksumAlgorithm = z
  .enum(['sha256', 'sha1'])
  .default('sha256')
  .describe(
    'Algorithm of `checksum` in the result. In playbooks with Jinja the default is Ansible’s: `sha1`, which also ' +
      'returns `md5sum`.',
  )

export const ansibleChecksum = { checksum_algorithm: 'sha1' } as const

/** `checksum` and `md5sum` as Ansible returns them. A system in FIPS mode has no MD5. */
export async function ansibleSums(bytes: Readable | readonly Buffer[]): Promise<ResultFields> {
  const sha1 = createHash('sha1')
  const md5 = getFips() ? undefined : createHash('md5')
  for await (const chunk of bytes) for (const hash of [sha1, md5]) hash?.update(chunk as Buffer)
  return { checksum: sha1.digest('hex'), md5sum: md5?.digest('hex') ?? null }
}

/** By SHA-256: a large file is read once for all hosts. */
const ofLargeFiles = new Map<string, Promise<ResultFields>>()

/** The fields that replace the SHA-256 in a result; none if that is what is wanted. */
export async function reportedSums(algorithm: string, content: Content): Promise<ResultFields> {
  if (algorithm === 'sha256') return {}
  if (content.bytes) return ansibleSums([content.bytes])
  const sums = ofLargeFiles.get(content.sha256) ?? ansibleSums(content.stream())
  ofLargeFiles.set(content.sha256, sums)
  return sums
}

/** What writing a file returned, without its SHA-256 if `reportedSums` has replaced that. */
export function keepingSums(
  args: { readonly checksum_algorithm: string },
  written: ResultFields,
): ResultFields {
  const { checksum: _, ...others } = written
  return args.checksum_algorithm === 'sha256' ? written : others
}
