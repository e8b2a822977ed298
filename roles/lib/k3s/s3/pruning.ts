import { amount, commandText, optionText, type Problem, refusal, withCode } from 'tsplay/kit'
import { isOn } from '../../backup/snapshot-settings.js'
import type { Settings } from '../../cluster/types.js'
import type { Installation } from '../../ownership/k3s/read.js'
import type { StoredObject } from './answers.js'

/** Returns the start of the names that k3s prunes in its folder, whichever cluster wrote them. Null if it prunes none. */
export function prunedPrefix(settings: Settings): string | null {
  const prunes = !isOn(settings['etcd-disable-snapshots']) && Number(settings['etcd-s3-retention'] ?? 5) >= 1
  return prunes ? String(settings['etcd-snapshot-name'] ?? 'etcd-snapshot') : null
}

/** Identifies the objects that a server with etcd prunes. */
function targetOf(settings: Settings): string | null {
  const prefix = isOn(settings['etcd-s3']) ? prunedPrefix(settings) : null
  const place = ['endpoint', 'bucket', 'folder', 'config-secret'].map((name) =>
    String(settings[`etcd-s3-${name}`] ?? ''),
  )
  return prefix === null ? null : JSON.stringify([...place, prefix])
}

/** Whether these settings prune objects that no installed server prunes. With SQLite, the same settings have had no effect. */
export function beginsPruning(
  settings: Settings,
  installed: readonly Pick<Installation, 'settings' | 'datastore'>[],
): boolean {
  const target = targetOf(settings)
  return (
    target !== null &&
    !installed.some((each) => each.datastore === 'etcd' && targetOf(each.settings) === target)
  )
}

export interface Folder {
  /** The settings of the server that begins to use it. */
  readonly settings: Settings
  /** The objects in it that are not known to be of this cluster, or why they are unknown. */
  readonly objects: readonly Pick<StoredObject, 'name'>[] | null
  readonly problem: string | null
  readonly discard_snapshots: boolean
}

/** Refuses uploads that may prune the snapshots of another cluster. */
export function pruningProblems({ settings, objects, problem, discard_snapshots }: Folder): Problem[] {
  const prefix = prunedPrefix(settings)
  if (prefix === null || discard_snapshots) return []
  const count = objects?.filter(({ name }) => name.startsWith(prefix)).length
  if (count === 0) return []
  const option = optionText('discard_snapshots')
  const refused =
    count === undefined
      ? refusal(
          `${problem}. This cluster would prune any snapshots in its folder`,
          'Correct the settings of S3',
          `If the folder has no snapshots that you need, add ${option}`,
        )
      : refusal(
          `the folder in S3 has ${amount(count, 'snapshot')} of another cluster, which this one would prune`,
          `To bring that cluster back, run ${commandText('restore', { snapshot: 'latest' })}`,
          'Or give this cluster a folder of its own, with etcd-s3-folder',
          `If you do not need them, add ${option}`,
        )
  return [withCode('snapshot-loss', refused)]
}
