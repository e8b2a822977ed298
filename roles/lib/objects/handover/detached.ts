import type { KubeObject } from '../../kubernetes/manifest.js'
import { isHelmChart } from '../kinds.js'
import type { Entries } from '../plan/ownership.js'
import type { Removals } from '../plan/removal/decide.js'
import type { Situation } from '../plan/situation.js'
import { isDetachable } from './initial.js'
import { toolOfRelease } from './tools.js'

/** Returns the HelmCharts with which k3s would revert another tool's release. `unmanaged` leaves even those alone. */
export function detachedCharts(
  { request, cluster }: Situation,
  { dropped }: Entries,
  { forgotten }: Removals,
): KubeObject[] {
  const isForgotten = cluster.isAmong(forgotten.map(({ object }) => object))
  const isUnmanaged = cluster.isAmong(request.unmanaged)
  const takenOver = dropped
    .filter(({ object }) => isForgotten(object) && !isUnmanaged(object))
    .map(({ object }) => cluster.get(object)!)
    .filter((live) => isDetachable(live) && toolOfRelease(live, cluster))
  return [...(request.handOver?.helmCharts ?? []), ...takenOver]
}

/** The nodes change before the charts. */
export const lateDetachRisks = ({ request }: Situation, detached: readonly KubeObject[]): string[] =>
  (request.changes_nodes ? detached : []).map(
    ({ metadata }) =>
      `if this run upgrades k3s, that runs Helm for ${metadata.name} before the hand-over: hand it over in a run of its own`,
  )

/** An upgrade of k3s runs Helm for each HelmChart, also for one that the inventory has not changed. */
export const exposedCharts = ({ request, cluster }: Situation): KubeObject[] =>
  request.changes_nodes
    ? request.objects.filter(isHelmChart).flatMap((chart) => cluster.get(chart) ?? [])
    : []

export const revertRisks = (situation: Situation): string[] =>
  exposedCharts(situation).flatMap((chart) => {
    const tool = toolOfRelease(chart, situation.cluster)
    return tool
      ? `if this run upgrades k3s, that runs Helm for ${chart.metadata.name}, and overwrites the work of ${tool}: first give it state: initial`
      : []
  })
