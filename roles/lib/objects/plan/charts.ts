import { posix } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { releaseOfArgs } from '../input/request.js'
import {
  chartOfConfig,
  chartSpec,
  configOf,
  isChartConfig,
  isData,
  isFirstConfig,
  isHelmChart,
  packagedChart,
  reference,
  unmanagedAnnotation,
} from '../kinds.js'
import type { Preview } from '../preview/preview.js'
import type { Cluster } from '../state/cluster.js'
import type { Write } from '../state/dry-run.js'
import type { HostChart } from '../state/host-charts.js'
import { jobOf, toleratedFailures } from '../state/jobs.js'
import { cascadeOf } from './cascade.js'
import { isBeingUninstalled } from './leaving-charts.js'
import type { Entries } from './ownership.js'
import type { Situation } from './situation.js'

/** A chart that is changed, or not installed. */
export interface ChartStep {
  /** The HelmChart, or the release of a host's chart. */
  readonly chart: KubeObject
  /** `policy`: only the failure policy changes. In the later states, nothing changes. `starting`: k3s installs it after a restart. */
  readonly state: 'changed' | 'policy' | 'failed' | 'pending' | 'starting'
  /** The writes that make k3s run Helm. */
  readonly writes: readonly Write[]
  readonly host?: HostChart
  readonly preview?: Preview | undefined
  /** Whether its failure is only a warning, so that the operation on the nodes continues. */
  readonly isOptional?: boolean
}

export const upgrades = ({ state }: ChartStep): boolean => state === 'changed' || state === 'failed'

/** Even with the installed version, Helm takes back changes by hand, such as more replicas. */
export const runsHelm = (step: ChartStep): boolean => upgrades(step) || step.state === 'policy'

/** @param isRead whether the survey has looked for the release */
export function unfinishedState(
  chart: KubeObject,
  cluster: Cluster,
  isRead = true,
): 'failed' | 'pending' | undefined {
  const release = cluster.releaseOf(chart)
  const job = isHelmChart(chart) ? jobOf(cluster.jobs, chart) : undefined
  if (release?.status === 'failed') return 'failed'
  if (job && !job.hasSucceeded)
    return job.failures > 0 || job.isOverlooked || release?.failures.length ? 'failed' : 'pending'
  // Nothing continues an interrupted run of Helm.
  if (release) return release.status === 'deployed' ? undefined : 'failed'
  return isRead && job?.policy !== undefined ? 'failed' : undefined
}

function changesOnlyPolicy(
  { object, live, predicted = object }: Write,
  installed: string | undefined,
): boolean {
  if (!isChartConfig(object) && !(isHelmChart(object) && live)) return false
  const before = chartSpec(live)
  const after = chartSpec(predicted)
  const ignored = { failurePolicy: null, ...(after.version === installed && { version: null }) }
  return (
    before.failurePolicy !== after.failurePolicy &&
    isDeepStrictEqual({ ...before, ...ignored }, { ...after, ...ignored })
  )
}

function controllerSteps(
  situation: Situation,
  objects: readonly KubeObject[],
  writes: readonly Write[],
): ChartStep[] {
  const { request, cluster } = situation
  const current = cluster.indexOf([...request.packaged.map(packagedChart), ...cluster.all(), ...objects])
  const watched = [
    ...request.packaged.map(packagedChart),
    ...objects.filter(isHelmChart),
    ...objects.filter(isChartConfig).map(chartOfConfig),
  ]
  const byId = new Map(writes.map((write) => [cluster.idOf(write.object), write]))
  const charts = [...new Set(watched.flatMap((chart) => current(chart) ?? []))]
    .filter(({ metadata }) => metadata.annotations?.[unmanagedAnnotation] === undefined)
    .filter((chart) => !isBeingUninstalled(cluster.get(chart) ?? chart, situation))
    // A bootstrap chart may provide the network that the Jobs of the others need.
    .sort((a, b) => Number(chartSpec(b).bootstrap ?? false) - Number(chartSpec(a).bootstrap ?? false))
  const isPackaged = cluster.isAmong(request.packaged.map(packagedChart))
  const isRequested = cluster.isAmong(request.objects)
  /** Whether the first installation has values of the inventory. */
  const hasFirstValues = (chart: KubeObject): boolean =>
    request.creates_cluster && isRequested(configOf(chart)) && isFirstConfig(cluster.get(configOf(chart)))
  const idleState = (chart: KubeObject): ChartStep['state'] | undefined => {
    const { hasSucceeded = false, failures = 0 } = jobOf(cluster.jobs, chart) ?? {}
    // The Job of Traefik fails until that of its CRDs has finished.
    const isStarting =
      !hasSucceeded && failures < toleratedFailures && cluster.releaseOf(chart)?.status !== 'failed'
    return request.changes_nodes && isPackaged(chart) && (isStarting || request.creates_cluster)
      ? 'starting'
      : unfinishedState(chart, cluster, !isPackaged(chart))
  }
  return charts.flatMap((chart) => {
    const secrets = [chart, current(configOf(chart))]
      .flatMap((object) => chartSpec(object).valuesSecrets ?? [])
      .flatMap(({ name, ignoreUpdates }) =>
        ignoreUpdates ? [] : reference('v1', 'Secret', name, chart.metadata.namespace),
      )
    // In this order, a Job finds its Secrets, and the policy is in place before new values arrive.
    const missing = secrets.filter((secret) => !cluster.get(secret))
    const own = [...missing, configOf(chart), chart, ...secrets.filter(cluster.get)].flatMap(
      (object) => byId.get(cluster.idOf(object)) ?? [],
    )
    const isPolicy = own.every((write) => changesOnlyPolicy(write, cluster.releaseOf(chart)?.chart.version))
    const change = isPolicy ? 'policy' : 'changed'
    const state = own.length > 0 ? change : idleState(chart)
    return state
      ? { chart, state, writes: own, isOptional: state === 'starting' && !hasFirstValues(chart) }
      : []
  })
}

/** Returns the charts that need Helm, in the order of their installation. */
export function planCharts(
  situation: Situation,
  objects: readonly KubeObject[],
  writes: readonly Write[],
  hostCharts: readonly HostChart[],
): ChartStep[] {
  const { request, record, cluster } = situation
  const ofHost = hostCharts.flatMap((host): ChartStep[] => {
    const chart = releaseOfArgs(host.args)
    const { source } = record.entries.find(({ object }) => cluster.idOf(object) === cluster.idOf(chart)) ?? {}
    const state = host.change || source !== host.digest ? 'changed' : unfinishedState(chart, cluster)
    return state ? [{ chart, state, writes: [], host }] : []
  })
  return [...(request.controller ? controllerSteps(situation, objects, writes) : []), ...ofHost]
}

/** Returns the objects that upgrades must not delete: those that are or own data, and those that a manifest requests. */
export function protectedObjects(
  { request, cluster }: Situation,
  { requested }: Entries,
  charts: readonly KubeObject[],
): KubeObject[] {
  const isRequested = cluster.isAmong([...requested.map(({ object }) => object), ...request.unmanaged])
  const cascade = cascadeOf(cluster)
  return [
    ...new Set(charts.flatMap(cluster.renderedBy).flatMap((object) => cluster.get(object) ?? [])),
  ].filter((live) => cascade(live).some((each) => isData(each) || isRequested(each)))
}

/** Whether a step installs a dropped chart again under another name or in another namespace. Their objects may collide. */
export function isSuccessor(
  { chart, host, preview }: ChartStep,
  dropped: KubeObject,
  cluster: Cluster,
): boolean {
  if (cluster.idOf(chart) === cluster.idOf(dropped)) return true
  const source = posix.basename(host?.args.chart_ref ?? chartSpec(chart).chart ?? '')
  return (
    !cluster.releaseOf(chart) &&
    (preview?.name ?? source.replace(/(-v?\d[^/]*)?\.tgz.*|[:@].*/, '')) ===
      cluster.releaseOf(dropped)?.chart.name
  )
}
