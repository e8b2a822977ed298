import { amount, commandText, optionText, type Problem, refusal, withCode } from 'tsplay/kit'
import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { StoredObject } from './answers.js'

export interface NewCluster {
  /** The settings of its first server. */
  readonly settings: Settings
  /** The objects in its folder, or why they are unknown. */
  readonly objects: readonly Pick<StoredObject, 'name'>[] | null
  readonly problem: string | null
  /** Whether the inventory has the token. */
  readonly has_token: boolean
  readonly discard_snapshots: boolean
}

/** Refuses a new cluster that may prune snapshots. k3s counts all objects with the name of its own, whichever cluster wrote them. */
export function pruningProblems({ settings, objects, problem, discard_snapshots }: NewCluster): Problem[] {
  const prunes =
    settings['etcd-disable-snapshots'] !== true && Number(settings['etcd-s3-retention'] ?? 5) >= 1
  const prefix = String(settings['etcd-snapshot-name'] ?? 'etcd-snapshot')
  const count = objects?.filter(({ name }) => name.startsWith(prefix)).length
  if (!prunes || discard_snapshots || count === 0) return []
  const option = optionText('discard_snapshots')
  const refused =
    count === undefined
      ? refusal(
          `${problem}. The new cluster would prune any snapshots in its folder`,
          'Correct the settings of S3',
          `If the folder has no snapshots that you need, add ${option}`,
        )
      : refusal(
          `the folder in S3 has ${amount(count, 'snapshot')} of another cluster, which the new one would prune`,
          `To bring that cluster back, run ${commandText('restore', { snapshot: 'latest' })}`,
          'Or give the new cluster a folder of its own, with etcd-s3-folder',
          `If you do not need them, add ${option}`,
        )
  return [withCode('snapshot-loss', refused)].flat()
}

/** Returns the warnings for a new cluster that uploads its snapshots. */
export function newClusterWarnings({ has_token }: NewCluster): Problem[] {
  const warnings = [
    !has_token &&
      refusal(
        'a snapshot in S3 is useless without the token, which only the nodes will have',
        `Run ${commandText('backup')} once, and keep its file token away from the servers`,
      ),
  ]
  return warnings.flatMap((warning) => (warning ? withCode('bucket', warning) : []))
}
