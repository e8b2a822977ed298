import type { KubeObject } from '../../kubernetes/manifest.js'
import { isDowngrade } from '../chart/versions.js'
import { toolOf, toolOfRelease } from '../handover/tools.js'
import { chartSpec, hasFinalizers, isHelmChart, isKeptByHelm } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import type { Write } from '../state/dry-run.js'
import type { ChartStep } from './charts.js'
import { someOf } from './names.js'

/*
 * The losses that need no consent. The plan lists them as notes of their steps.
 */

/** The finalizer of a custom resource makes its operator clean up. That of a HelmChart is the uninstall itself. */
export const isFinalizedResource = (live: KubeObject, cluster: Cluster): boolean =>
  hasFinalizers(live) && !isHelmChart(live) && cluster.get(cluster.crdOf(live)) !== undefined

export function finalizerLoss(deleted: readonly KubeObject[], cluster: Cluster): string | undefined {
  const names = someOf(deleted.filter((live) => isFinalizedResource(live, cluster)).map(cluster.labelOf))
  return names ? `deletes ${names}, whose finalizer may delete workloads or outside data` : undefined
}

const overwriting = (tool: string | undefined): string | undefined =>
  tool && `overwrites the work of ${tool}; state: initial would leave it alone`

/** A manifest may have the marks itself. */
export const overwriteLoss = ({ object, live }: Pick<Write, 'object' | 'live'>): string | undefined =>
  live && !toolOf(object) ? overwriting(toolOf(live)) : undefined

export const wantedVersion = ({ chart, host, preview }: ChartStep): string | undefined =>
  preview?.version ??
  host?.args.chart_version ??
  chartSpec(chart).version ??
  /^oci:.*:([^:/]+)$/.exec(host?.args.chart_ref ?? chartSpec(chart).chart ?? '')?.[1]

/** @param protects the objects that no upgrade deletes */
export function upgradeLosses(step: ChartStep, cluster: Cluster, protects: readonly KubeObject[]): string[] {
  const { chart, preview } = step
  const release = cluster.releaseOf(chart)
  if (!release) return []
  const stays = cluster.isAmong([...(preview?.objects ?? release.objects()), ...protects])
  const dropped = release.objects().flatMap((object) => (!stays(object) && cluster.get(object)) || [])
  return [
    isDowngrade(wantedVersion(step) ?? '', release.chart.version) ? 'a downgrade' : undefined,
    overwriting(toolOfRelease(chart, cluster)) ?? overwriteLoss({ object: chart, live: cluster.get(chart) }),
    finalizerLoss(
      dropped.filter((live) => !isKeptByHelm(live)),
      cluster,
    ),
  ].filter((note) => note !== undefined)
}
