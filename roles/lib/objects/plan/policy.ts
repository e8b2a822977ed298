import { isDeepStrictEqual } from 'node:util'
import { covers, lastApplied } from '../../kubernetes/compare.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isExactVersion } from '../chart/versions.js'
import {
  type ChartSpec,
  chartOfConfig,
  chartSpec,
  configOf,
  isChartConfig,
  isHelmChart,
  packagedChart,
} from '../kinds.js'
import { hasSecretValues, withInlineValues } from '../secrets/chart-secrets.js'
import { inlineValues } from '../secrets/recognized.js'
import type { Cluster } from '../state/cluster.js'
import type { Entry } from '../state/record.js'
import { configuredChart } from './leaving-charts.js'
import { type Entries, isPolicyOnly, managerOf } from './ownership.js'
import type { Situation } from './situation.js'

/*
 * By default, k3s uninstalls a chart whose upgrade fails, and Helm then deletes its claims. The policy `abort` prevents that.
 * The policy of a HelmChartConfig overrides that of its chart, and has the same default. Newer versions of k3s give their own charts
 * `retry`, which never uninstalls either, and repairs a failed release.
 */

/** Has the requested version of a chart that tsplay holds at its installed version. */
const heldAnnotation = 'tsplay.dev/requested-version'

function isFloating(chart: KubeObject): boolean {
  const { version, repo, chart: name = '', chartContent } = chartSpec(chart)
  return (
    isHelmChart(chart) &&
    !chartContent &&
    !isExactVersion(version) &&
    (Boolean(repo) || /^oci:\/\/.*\/[^:@/]+$/.test(name))
  )
}

/** Gives a HelmChart without an exact version this one, until the user next changes it. */
export function heldAt(chart: KubeObject, version: string | undefined): KubeObject {
  if (version === undefined || !isFloating(chart)) return chart
  const annotations = { ...chart.metadata.annotations, [heldAnnotation]: chartSpec(chart).version ?? '' }
  return { ...chart, metadata: { ...chart.metadata, annotations }, spec: { ...chartSpec(chart), version } }
}

/** Whether the values of a chart go into a Secret, and stay the same. */
function movesValues(chart: KubeObject, live: KubeObject, { request, cluster }: Situation): boolean {
  if (!hasSecretValues(chart) || hasSecretValues(live)) return false
  const inline = withInlineValues(chart, cluster.indexOf(request.chartSecrets))
  return isDeepStrictEqual(inlineValues(inline), inlineValues(live))
}

/** A new policy or place of the values makes Helm upgrade the chart. It keeps its installed version until the user next changes it. */
function withHeldVersion(chart: KubeObject, situation: Situation): KubeObject {
  const { cluster } = situation
  const live = cluster.get(chart)
  const spec = chartSpec(chart)
  const installed = cluster.releaseOf(chart)?.chart.version
  if (!live) return chart
  const before = chartSpec(live)
  const requested = spec.version ?? ''
  const isSameChart = (['chart', 'repo', 'version'] as const).every((key) => before[key] === spec[key])
  const held = heldAt(chart, before.version)
  const isHeld =
    live.metadata.annotations?.[heldAnnotation] === requested &&
    // A large object has no annotation of kubectl.
    (lastApplied(live) ? isDeepStrictEqual(lastApplied(live)?.spec, held.spec) : covers(held, live))
  if (isHeld) return held
  const asked = { ...before, version: live.metadata.annotations?.[heldAnnotation] ?? before.version ?? '' }
  if (
    movesValues(chart, live, situation) &&
    asked.chart === spec.chart &&
    asked.repo === spec.repo &&
    asked.version === requested
  )
    return heldAt(chart, installed ?? before.version)
  return isSameChart && before.failurePolicy !== spec.failurePolicy ? heldAt(chart, installed) : chart
}

const isSafe = (policy: string | undefined): policy is string => policy === 'retry' || policy === 'abort'

/** Returns the policy for a HelmChartConfig of a chart that someone else writes. */
function inheritedPolicy(config: KubeObject, cluster: Cluster): string {
  // In a new cluster, the config precedes its chart.
  const { failurePolicy } = chartSpec(cluster.get(chartOfConfig(config)) ?? cluster.get(config))
  return isSafe(failurePolicy) ? failurePolicy : 'abort'
}

const fileObjects = ({ request }: Situation): KubeObject[] =>
  request.contents.flatMap(({ objects = [] }) => objects)

/** Returns the objects to apply: the requested ones with a policy, and a HelmChartConfig without values for each dropped one. */
export function objectsWithPolicy(situation: Situation, { dropped }: Entries): KubeObject[] {
  const { request, cluster } = situation
  const find = cluster.indexOf(request.objects)
  const isListed = cluster.isAmong([...request.unmanaged, ...request.absent])
  const isDropped = cluster.isAmong(dropped.map(({ object }) => object))
  const isOurConfig = (entry: Entry): boolean => {
    const { object, ours, file } = entry
    if (!ours || file !== undefined || !isChartConfig(object)) return false
    return !isListed(object) && !managerOf(cluster.get(object)!, entry, situation)
  }
  const keepsItsChart = (config: KubeObject): boolean =>
    configuredChart(config, situation) !== undefined && !isDropped(chartOfConfig(config))
  const configs = request.scope === 'nothing' ? [] : dropped.filter(isOurConfig)
  const emptied = configs.map(({ object }) => object).filter(keepsItsChart)
  return [...request.objects, ...emptied].map((object) => {
    if (!isHelmChart(object) && !isChartConfig(object)) return object
    const chart = find(chartOfConfig(object))
    const failurePolicy =
      chartSpec(object).failurePolicy ??
      (chart ? (chartSpec(chart).failurePolicy ?? 'abort') : inheritedPolicy(object, cluster))
    const safe = { ...object, spec: { ...chartSpec(object), failurePolicy } }
    return isHelmChart(object) ? withHeldVersion(safe, situation) : safe
  })
}

/** Returns the missing and outdated HelmChartConfigs of packaged charts. They are not recorded, so anyone may add values to them. */
export function packagedConfigs(situation: Situation): KubeObject[] {
  const { request, cluster } = situation
  const isTaken = cluster.isAmong([
    ...situation.record.entries.map(({ object }) => object).filter(cluster.get),
    ...request.objects,
    ...request.absent,
    ...request.unmanaged,
    ...fileObjects(situation),
  ])
  // That chart has always had `retry`, and may not exist yet when an upgrade is planned.
  const names = request.packaged.filter((name) => name !== 'gateway-api-crd')
  return names.map(packagedChart).flatMap((chart) => {
    const config = configOf(chart)
    const live = cluster.get(config)
    const failurePolicy = inheritedPolicy(config, cluster)
    const isDue = live
      ? isPolicyOnly(live) &&
        !managerOf(live, { object: config }, situation) &&
        chartSpec(live).failurePolicy !== failurePolicy
      : !isSafe(chartSpec(cluster.get(chart)).failurePolicy)
    return isDue && !isTaken(config) ? { ...config, spec: { failurePolicy } } : []
  })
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
    if (!deciding) return []
    const isUsersChoice = Boolean(policyOf(chosen(deciding))) || policyOf(chosen(chart)) === 'reinstall'
    const policy = policyOf(deciding) ?? policyOf(current(chart)) ?? 'reinstall'
    if (isUsersChoice || policy !== 'reinstall') return []
    return `${cluster.labelOf(deciding)} lets k3s uninstall the chart, with its data, if an upgrade fails: set its spec.failurePolicy to ${inheritedPolicy(configOf(chart), cluster)}`
  })
}
