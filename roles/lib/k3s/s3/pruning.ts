import { amount, commandText, optionText, type Problem, refusal, withCode } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import type { StoredObject } from './answers.js'

export interface NewCluster {
  /** The settings of its first server. */
  readonly settings: Settings
  /** The objects in its folder, or why they are unknown. */
  readonly objects: readonly Pick<StoredObject, 'name'>[] | null
  readonly problem: string | null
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
  return [withCode('snapshot-loss', refused)]
}
