import { pure } from 'tsplay'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'
import type { StoredObject } from 'tsplay/roles/lib/k3s/s3/answers.js'
import type { SnapshotFile } from 'tsplay/roles/lib/kubernetes/api/kinds.js'

/** The servers take their snapshots together, so a success within this time says nothing about another server. */
const sameRoundMs = 30_000

/**
 * Returns why the last upload of a server has failed, or null. k3s keeps a failure for a day, so a later success ends it.
 * @param records the records of the snapshots in S3
 */
export const k3sUploadFailure = pure((records: readonly SnapshotFile[], node: string): Text => {
  const uploads = records
    .map(({ spec, status = {} }) => ({
      ...status,
      time: Date.parse(status.creationTime ?? ''),
      // The record of a failure to connect has no node.
      isOwn: spec.snapshotName.replace(/-\d{10}(\.zip)?$/, '').endsWith(`-${node}`),
    }))
    .sort((a, b) => b.time - a.time)
  const failed = uploads.find(({ error, isOwn }) => error && isOwn)
  if (!failed) return null
  const isOver = uploads.some(
    ({ readyToUse, time, isOwn }) => readyToUse && time > failed.time + (isOwn ? 0 : sameRoundMs),
  )
  return isOver ? null : `its upload to S3 has failed: ${failed.error!.message}`
})

/** Returns when the newest object was written, in seconds since 1970, or null. */
export const k3sNewestUpload = pure((objects: readonly StoredObject[]): number | null =>
  objects.length === 0 ? null : objects.reduce((newest, { written }) => Math.max(newest, written), 0),
)
