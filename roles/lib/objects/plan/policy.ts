/**
 * Chooses the `failurePolicy` of HelmCharts and HelmChartConfigs.
 *
 * With the default, `reinstall`, k3s uninstalls a chart whose upgrade fails, and Helm then deletes its PVCs. The policies `abort`
 * and `retry` never uninstall. tsplay sets `abort`; newer versions of k3s set `retry` on their packaged charts.
 * A HelmChartConfig overrides the policy of its chart, even with its own default, so it needs a policy too.
 */
import type { KubeObject } from '../../kubernetes/manifest.js'
import { chartOfConfig, chartSpec, configOf, isChartConfig, isHelmChart, packagedChart } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import type { Entry } from '../state/record.js'
import { withHeldVersion } from './held-version.js'
import { configuredChart } from './leaving-charts.js'
import { type Entries, isPolicyOnly, managerOf } from './ownership.js'
import type { Situation } from './situation.js'

const neverUninstalls = (policy: string | undefined): policy is string =>
  policy === 'retry' || policy === 'abort'

/** Returns the policy for a HelmChartConfig whose chart tsplay does not write: the chart's own if that is safe, or `abort`. */
export function inheritedPolicy(config: KubeObject, cluster: Cluster): string {
  // In a new cluster, the config exists before its chart does.
  const { failurePolicy } = chartSpec(cluster.get(chartOfConfig(config)) ?? cluster.get(config))
  return neverUninstalls(failurePolicy) ? failurePolicy : 'abort'
}

/** Returns the objects of the manifest files that k3s applies itself. */
export const fileObjects = ({ request }: Situation): KubeObject[] =>
  request.contents.flatMap(({ objects = [] }) => objects)

/** Returns the objects to apply. Each HelmChart and HelmChartConfig among them has a policy. */
export function objectsWithPolicy(situation: Situation, { dropped }: Entries): KubeObject[] {
  const { request, cluster } = situation
  const findRequested = cluster.indexOf(request.objects)
  const defaultPolicy = (object: KubeObject): string => {
    const chart = findRequested(chartOfConfig(object))
    return chart ? (chartSpec(chart).failurePolicy ?? 'abort') : inheritedPolicy(object, cluster)
  }
  return [...request.objects, ...emptiedConfigs(situation, dropped)].map((object) => {
    if (!isHelmChart(object) && !isChartConfig(object)) return object
    const failurePolicy = chartSpec(object).failurePolicy ?? defaultPolicy(object)
    const withPolicy = { ...object, spec: { ...chartSpec(object), failurePolicy } }
    return isHelmChart(object) ? withHeldVersion(withPolicy, situation) : withPolicy
  })
}

/** Returns the HelmChartConfigs that the user has dropped while their charts stay. They lose their values, but keep a policy. */
function emptiedConfigs(situation: Situation, dropped: Entries['dropped']): KubeObject[] {
  const { request, cluster } = situation
  if (request.scope === 'nothing') return []
  const isUnmanagedOrAbsent = cluster.isAmong([...request.unmanaged, ...request.absent])
  const isDropped = cluster.isAmong(dropped.map(({ object }) => object))
  const isOurConfig = (entry: Entry): boolean => {
    const { object, ours, file } = entry
    if (!ours || file !== undefined || !isChartConfig(object)) return false
    return !isUnmanagedOrAbsent(object) && !managerOf(cluster.get(object)!, entry, situation)
  }
  const chartStays = (config: KubeObject): boolean =>
    configuredChart(config, situation) !== undefined && !isDropped(chartOfConfig(config))
  return dropped
    .filter(isOurConfig)
    .map(({ object }) => object)
    .filter(chartStays)
}

/**
 * Returns the HelmChartConfigs that give the packaged charts of k3s a safe policy, if they are missing or outdated. tsplay does not
 * record these configs, so anyone may add values to them.
 */
export function packagedConfigs(situation: Situation): KubeObject[] {
  const { request, cluster } = situation
  const hasOtherSource = cluster.isAmong([
    ...situation.record.entries.map(({ object }) => object).filter(cluster.get),
    ...request.objects,
    ...request.absent,
    ...request.unmanaged,
    ...fileObjects(situation),
  ])
  // The chart gateway-api-crd has always had `retry`, and may not exist yet when an upgrade is planned.
  const names = request.packaged.filter((name) => name !== 'gateway-api-crd')
  return names.map(packagedChart).flatMap((chart) => {
    const config = configOf(chart)
    const live = cluster.get(config)
    const failurePolicy = inheritedPolicy(config, cluster)
    const isMissing = !live && !neverUninstalls(chartSpec(cluster.get(chart)).failurePolicy)
    const isOutdated =
      live &&
      isPolicyOnly(live) &&
      !managerOf(live, { object: config }, situation) &&
      chartSpec(live).failurePolicy !== failurePolicy
    return (isMissing || isOutdated) && !hasOtherSource(config) ? { ...config, spec: { failurePolicy } } : []
  })
}
