import { pure } from 'tsplay'
import type { Results as BucketResults } from 'tsplay/roles/k3s_cluster/interface.js'
import type { Hosts, HostVars, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import { type Snapshot, snapshotInS3, snapshotsInS3 } from 'tsplay/roles/lib/k3s/restore/snapshots.js'

/** Returns each server's snapshot files, as input for the k3s_snapshots module. */
export const k3sSnapshotServers = pure(
  (
    input: {
      k3s_restore_servers: Hosts
      hostvars: HostVars<{
        k3s_snapshot_files?: { files: readonly unknown[] }
        k3s_restore_state?: TaskResult
        k3s_upgrade_backup_files?: { files: readonly unknown[] }
      }>
      k3s_snapshot_dir: string
    },
    downloads?: string,
  ) =>
    input.k3s_restore_servers.flatMap((host) => {
      const {
        k3s_snapshot_files: found,
        k3s_restore_state: state,
        k3s_upgrade_backup_files: kept,
      } = input.hostvars[host]!
      if (found === undefined) return []
      return [
        {
          host,
          directory: input.k3s_snapshot_dir,
          downloads,
          files: [...found.files, ...(kept?.files ?? [])],
          state: state?.text ?? '',
        },
      ]
    }),
)

/**
 * Returns the snapshots in S3, or why they are unknown, as input for the k3s_snapshots module.
 * @param ofK3s the result of `k3s etcd-snapshot ls`, which runs if tsplay has no keys
 * @param unreadSecret the Secret with the settings, if no other source has them
 */
export const k3sSnapshotsInS3 = pure(
  (
    { objects, problem }: BucketResults['k3s_bucket_listing'],
    ofK3s: { rc?: number; stdout?: string; stderr?: string } | undefined,
    unreadSecret: Text,
  ): { snapshots: readonly Snapshot[] } | { problem: string; can_download: boolean } => {
    if (objects)
      return {
        snapshots: objects.map(({ name, written, bytes }) => ({ ...snapshotInS3(name, written), bytes })),
      }
    if (unreadSecret !== null)
      return {
        problem: `the settings of S3 are in the Secret kube-system/${unreadSecret}, which cannot be read`,
        can_download: false,
      }
    if (ofK3s?.rc === 0) return { snapshots: snapshotsInS3(ofK3s.stdout ?? '') }
    const failure = ofK3s?.stderr?.trim().split('\n').at(-1)
    return { problem: failure ? `k3s cannot list its bucket: ${failure}` : problem!, can_download: true }
  },
)
