import { type Problem, refusal } from 'tsplay/kit'
import { isChart, packagedChart, releaseOf, uidOf } from '../kinds.js'
import type { Wait } from '../state/record.js'
import { unfinishedState } from './charts.js'
import { someOf } from './names.js'
import type { Entries } from './ownership.js'
import type { Situation } from './situation.js'

/** The recorded waits that still matter. */
export interface Waits {
  /** The run repeats these. */
  readonly due: readonly Wait[]
  /** These stay in the record: their chart is not installed, or their failure would stop an operation on the nodes. */
  readonly later: readonly Wait[]
}

export function planWaits({ request, record, cluster }: Situation, { requested }: Entries): Waits {
  const releases = request.objects.filter(isChart).map(releaseOf)
  const isRequested = cluster.isAmong([
    ...requested.map(({ object }) => object),
    ...releases,
    ...request.packaged.map(packagedChart),
  ])
  const isUnmanaged = cluster.isAmong([
    ...request.unmanaged,
    ...request.unmanaged.filter(isChart).map(releaseOf),
  ])
  const matters = ({ object, deletedUid }: Wait): boolean => {
    const live = cluster.get(object)
    if (!live || isUnmanaged(object)) return false
    return deletedUid
      ? uidOf(live) === deletedUid && !isRequested(object)
      : request.wait && isRequested(object)
  }
  const awaitsHelm = ({ object, deletedUid }: Wait): boolean =>
    !deletedUid && isChart(object) && unfinishedState(cluster.get(object)!, cluster) !== undefined
  const open = (record.waits ?? []).filter(matters)
  const later = request.changes_nodes ? open : open.filter(awaitsHelm)
  return { due: open.filter((wait) => !later.includes(wait)), later }
}

export function waitFailures({ request, cluster }: Situation, { later }: Waits): Problem[] {
  if (!request.changes_nodes || later.length === 0) return []
  const names = someOf(later.map(({ object }) => cluster.labelOf(object)))
  return [
    refusal(
      `an earlier run has waited in vain for ${names}`,
      'The next apply that changes no node waits again',
    ),
  ]
}
