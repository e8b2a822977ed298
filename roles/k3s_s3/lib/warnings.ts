import { commandText, type Problem, refusal, withCode } from 'tsplay/kit'
import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { StoredObject } from './answers.js'

/** k3s keeps the newest objects whose names begin like its scheduled snapshots, whichever cluster has written them. */
function prunable(settings: Settings, objects: readonly Pick<StoredObject, 'name'>[]): number {
  if (settings['etcd-disable-snapshots'] === true || Number(settings['etcd-s3-retention'] ?? 5) < 1) return 0
  return objects.filter(({ name }) =>
    name.startsWith(String(settings['etcd-snapshot-name'] ?? 'etcd-snapshot')),
  ).length
}

export interface NewCluster {
  /** The settings of its first server. */
  readonly settings: Settings
  /** The objects in its folder, or why they are unknown. */
  readonly objects: readonly Pick<StoredObject, 'name'>[] | null
  readonly problem: string | null
  /** Whether the inventory has the token. */
  readonly has_token: boolean
}

/** Returns the warnings for a new cluster that uploads its snapshots. */
export function newClusterWarnings({ settings, objects, problem, has_token }: NewCluster): Problem[] {
  const count = prunable(settings, objects ?? [])
  const ownFolder = 'Give the new cluster a folder of its own, with etcd-s3-folder'
  const warnings = [
    count > 0 &&
      refusal(
        `the folder in S3 has ${count} ${count === 1 ? 'snapshot' : 'snapshots'} of another cluster, which the new one will prune`,
        ownFolder,
        `Or bring that cluster back: run ${commandText('restore', { snapshot: 'latest' })}`,
      ),
    problem !== null &&
      refusal(`${problem}. The new cluster will prune any snapshots in its folder`, ownFolder),
    !has_token &&
      refusal(
        'a snapshot in S3 is useless without the token, which only the nodes will have',
        `Run ${commandText('backup')} once, and keep its file token away from the servers`,
      ),
  ]
  return warnings.flatMap((warning) => (warning ? withCode('bucket', warning) : []))
}
