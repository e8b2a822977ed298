import { isDeepStrictEqual } from 'node:util'
import { lastApplied } from 'tsplay/roles/kube_modules/lib/compare.js'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import {
  type ChartSpec,
  chartOfConfig,
  chartSpec,
  configOf,
  isChartConfig,
  isHelmChart,
  packagedChart,
} from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import { type Entries, managerOf, type Situation } from './ownership.js'

/*
 * By default, k3s uninstalls a chart whose upgrade fails, and Helm then deletes its claims. The policy `abort` prevents that.
 * The policy of a HelmChartConfig overrides that of its chart, and has the same default.
 */

/** Has the requested version of a chart that tsplay holds at its installed version. */
const heldAnnotation = 'tsplay.dev/requested-version'

/** A new policy makes Helm upgrade the chart. It keeps its installed version until the user next changes it. */
function withHeldVersion(chart: KubeObject, cluster: Cluster): KubeObject {
  const [live, spec] = [cluster.get(chart), chartSpec(chart)]
  const installed = cluster.releaseOf(chart)?.chart.version
  const isExact = /^v?\d+\.\d+\.\d+\S*$/.test(spec.version ?? '')
  if (!live || !installed || isExact || !(spec.repo || spec.chart?.startsWith('oci://'))) return chart
  const [before, requested] = [chartSpec(live), spec.version ?? '']
  const isSameChart = (['chart', 'repo', 'version'] as const).every((key) => before[key] === spec[key])
  const isHeld =
    live.metadata.annotations?.[heldAnnotation] === requested &&
    isDeepStrictEqual(lastApplied(live)?.spec, { ...spec, version: before.version })
  if (!isHeld && !(isSameChart && before.failurePolicy !== spec.failurePolicy)) return chart
  const annotations = { ...chart.metadata.annotations, [heldAnnotation]: requested }
  return {
    ...chart,
    metadata: { ...chart.metadata, annotations },
    spec: { ...spec, version: isHeld ? before.version : installed },
  }
}

const fileObjects = ({ request }: Situation): KubeObject[] =>
  request.contents.flatMap(({ objects = [] }) => objects)

/** Returns the objects to apply: the requested ones with a policy, and a HelmChartConfig without values for each dropped one. */
export function objectsWithPolicy(situation: Situation, { dropped }: Entries): KubeObject[] {
  const { request, cluster } = situation
  const [find, isListed] = [
    cluster.indexOf(request.objects),
    cluster.indexOf([...request.unmanaged, ...request.absent]),
  ]
  const isDropped = cluster.indexOf(dropped.map(({ object }) => object))
  const emptied = dropped
    .filter(
      ({ object, ours, file }) =>
        ours && file === undefined && isChartConfig(object) && request.scope !== 'nothing',
    )
    .filter((entry) => !isListed(entry.object) && !managerOf(cluster.get(entry.object)!, entry, situation))
    .flatMap(({ object }) =>
      cluster.get(chartOfConfig(object)) && !isDropped(chartOfConfig(object)) ? object : [],
    )
  return [...request.objects, ...emptied].map((object) => {
    if (!isHelmChart(object) && !isChartConfig(object)) return object
    const failurePolicy =
      chartSpec(object).failurePolicy ?? chartSpec(find(chartOfConfig(object))).failurePolicy ?? 'abort'
    const safe = { ...object, spec: { ...chartSpec(object), failurePolicy } }
    return isHelmChart(object) ? withHeldVersion(safe, cluster) : safe
  })
}

/** Returns the missing HelmChartConfigs of packaged charts. They are not recorded, so anyone may add values to them. */
export function packagedConfigs(situation: Situation): KubeObject[] {
  const { request, cluster } = situation
  const isTaken = cluster.indexOf([
    ...cluster.all(),
    ...request.objects,
    ...request.absent,
    ...request.unmanaged,
    ...fileObjects(situation),
  ])
  return request.packaged
    .map((name) => ({ ...configOf(packagedChart(name)), spec: { failurePolicy: 'abort' } }))
    .filter((config) => !isTaken(config))
}

/** Names the objects that tsplay does not write, and that let k3s uninstall a requested, recorded or packaged chart. */
export function policyWarnings(
  situation: Situation,
  entries: readonly KubeObject[],
  written: readonly KubeObject[],
): string[] {
  const { request, cluster } = situation
  const chosen = cluster.indexOf([...fileObjects(situation), ...written])
  const current = cluster.indexOf([...fileObjects(situation), ...cluster.all(), ...written])
  const policyOf = (object: KubeObject | undefined): ChartSpec['failurePolicy'] =>
    chartSpec(object).failurePolicy
  return [...entries.filter(isHelmChart), ...request.packaged.map(packagedChart)].flatMap((chart) => {
    const deciding = current(configOf(chart)) ?? current(chart)
    if (!deciding || policyOf(chosen(deciding)) || policyOf(chosen(chart)) === 'reinstall') return []
    if ((policyOf(deciding) ?? policyOf(current(chart)) ?? 'reinstall') !== 'reinstall') return []
    return `${cluster.labelOf(deciding)} lets k3s uninstall the chart, with its data, if an upgrade fails: set its spec.failurePolicy to abort`
  })
}
