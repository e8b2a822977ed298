import type { KubeObject } from '../../kubernetes/manifest.js'
import { isChart, isKeptByHelm, uidOf } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import type { Entry } from '../state/record.js'
import { entriesOf } from './ownership.js'
import type { Plan } from './plan.js'
import type { Deletion } from './removal/decide.js'
import { planRemovals } from './removals.js'
import type { Situation } from './situation.js'

/** Returns the entries for the time of the run, so that an interrupted run loses track of no object. */
export function interimEntries(cluster: Cluster, { entries, replaced, protects }: Plan): Entry[] {
  const known = [...entries.requested, ...entries.dropped]
  const isKnown = cluster.isAmong(known.map(({ object }) => object))
  const isReplaced = cluster.isAmong(replaced.map(({ live }) => live))
  const ourCharts =
    protects.length > 0
      ? known.flatMap(({ object, ours }) => (ours && isChart(object) && cluster.get(object)) || [])
      : []
  const isOurs = cluster.isAmong(
    ourCharts.flatMap(cluster.renderedBy).filter((object) => !isKeptByHelm(object)),
  )
  return [
    ...known.map((entry) => (isReplaced(entry.object) ? { ...entry, uid: undefined } : entry)),
    ...protects
      .filter((live) => isOurs(live) && !isKnown(live))
      .map((live) => ({ object: cluster.locate(live), uid: uidOf(live), ours: true })),
  ]
}

/** Returns the objects of tsplay that nothing requests. */
export function droppedIn(situation: Situation): KubeObject[] {
  const { deleted, kept } = planRemovals(situation, entriesOf(situation))
  return [
    ...deleted.flatMap(({ live, isExplicit, operator, origin }) =>
      isExplicit || (operator && !origin) ? [] : live,
    ),
    ...kept.flatMap(({ object, ours }) => (ours ? situation.cluster.get(object)! : [])),
  ].filter((live) => !isChart(live))
}

/** Returns the deletions that are still due after the writes, if the plan has them and all their losses. */
export function confirmedDeletions(
  plan: Plan,
  due: readonly Deletion[],
  areChartsInstalled: boolean,
): KubeObject[] {
  const planned = new Map(plan.deleted.map(({ live, losses }) => [uidOf(live), losses]))
  const isConfirmed = ({ live, losses, isExplicit }: Deletion): boolean => {
    const shown = planned.get(uidOf(live))
    return (
      shown !== undefined &&
      (isExplicit || (areChartsInstalled && losses.every((name) => shown.includes(name))))
    )
  }
  // An operator must outlive an object that has appeared since the plan.
  const isInUse = due.some((deletion) => deletion.operator && !isConfirmed(deletion))
  return due.flatMap((deletion) =>
    isConfirmed(deletion) && (deletion.isExplicit || !isInUse) ? deletion.live : [],
  )
}
