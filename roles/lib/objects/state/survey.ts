import { ModuleFailure } from 'tsplay'
import { outputLines } from 'tsplay/kit'
import { type Client, getKind, getObjects, kubectlFailure, runKubectl } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { type Request, releaseOfArgs } from '../input/request.js'
import {
  addonOf,
  chartOfConfig,
  chartSpec,
  configOf,
  isChart,
  isChartConfig,
  isHelmChart,
  isRelease,
  kindOf,
  markedRelease,
  ownersOf,
  packagedChart,
  releaseOf,
} from '../kinds.js'
import { secretsOfChart } from '../secrets/chart-secrets.js'
import { Cluster } from './cluster.js'
import { readHeads } from './heads.js'
import { jobFrom, jobOf, jobReference, readJobs } from './jobs.js'
import type { AddonRecord } from './record.js'
import { hasUnfinishedRevision, readReleases } from './releases.js'

/** kubectl fails if one aggregated API is down, such as that of metrics-server, but still lists the others. */
export async function discover(client: Client, cluster: Cluster): Promise<void> {
  if (cluster.resources.size > 0) return
  const completed = await runKubectl(client, ['api-resources', '--no-headers'])
  cluster.resources = new Map(
    outputLines(completed.stdout).map((line) => {
      const words = line.trim().split(/\s+/)
      const [apiVersion = '', scope, kind = ''] = words.slice(-3)
      return [kindOf({ apiVersion, kind }), { apiVersion, plural: words[0]!, isNamespaced: scope === 'true' }]
    }),
  )
  if (!cluster.resources.has('/Namespace')) throw kubectlFailure('api-resources', completed)
}

/** Adds objects and releases to the survey. An object is read in its own API version, or else in the preferred one. */
export async function readMore(
  client: Client,
  cluster: Cluster,
  wanted: readonly KubeObject[],
): Promise<void> {
  const unread = (): KubeObject[] => {
    const first = cluster.indexOf(wanted.toReversed())
    return [...new Set(wanted)].filter((object) => !cluster.get(object) && first(object) === object)
  }
  if (!unread().every(isRelease)) await discover(client, cluster)
  cluster.add(await getObjects(client, unread().filter(cluster.resourceOf)))
  const inOtherVersions = unread().flatMap((object) => {
    const { apiVersion } = cluster.resourceOf(object) ?? object
    return apiVersion === object.apiVersion ? [] : { ...object, apiVersion }
  })
  cluster.add(await getObjects(client, inOtherVersions))
  cluster.add(await readReleases(client, unread().filter(isRelease)))
}

/** Returns the HelmCharts and HelmChartConfigs. */
export const listHelmCharts = async (client: Client): Promise<KubeObject[]> =>
  (await getKind(client, [
    'helmcharts.helm.cattle.io,helmchartconfigs.helm.cattle.io',
    '--all-namespaces',
  ])) ?? []

export async function readHelmCharts(client: Client, cluster: Cluster): Promise<void> {
  cluster.add(await listHelmCharts(client))
  if (cluster.all().some(isHelmChart)) cluster.jobs = await readJobs(client)
}

/** Reads the packaged charts with one start of kubectl. Adds them, and returns true, only if all are configured and installed. */
async function readSettledCharts(
  client: Client,
  cluster: Cluster,
  names: readonly string[],
): Promise<boolean> {
  const charts = names.map(packagedChart)
  const wanted = [...charts, ...charts.map(configOf), ...charts.map(jobReference)]
  const found = (await getObjects(client, wanted)).filter((object) => object !== undefined)
  const jobs = found.filter(({ kind }) => kind === 'Job').map((job) => jobFrom(job, []))
  const find = cluster.indexOf(found)
  const isNeeded = (object: KubeObject): boolean =>
    !isChartConfig(object) || chartSpec(find(chartOfConfig(object))).failurePolicy !== 'retry'
  if (!wanted.filter(isNeeded).every(find) || !jobs.every(({ hasSucceeded }) => hasSucceeded)) return false
  cluster.add(found.filter(({ kind }) => kind !== 'Job'))
  cluster.jobs = jobs
  return true
}

/** Reads what the inventory or the record names. */
export async function survey(client: Client, request: Request, record: AddonRecord): Promise<Cluster> {
  const cluster = new Cluster()
  const named = [
    ...request.objects,
    ...request.absent,
    ...request.unmanaged,
    ...request.charts.map(releaseOfArgs),
    ...[...record.entries, ...(record.waits ?? [])].map(({ object }) => object),
    ...request.contents.flatMap(({ objects = [], former }) => [...objects, ...former]),
    ...[...request.files, ...record.files].map(addonOf),
  ]
  if (named.length > 0) await discover(client, cluster)
  if (
    request.controller &&
    (named.length > 0 || !(await readSettledCharts(client, cluster, request.packaged)))
  )
    await readHelmCharts(client, cluster)
  await readMore(client, cluster, [
    ...named,
    ...request.chartSecrets,
    ...cluster.all().flatMap(secretsOfChart),
  ])
  // A Job may have finished although its release has not.
  const isDoubtful = await hasUnfinishedRevision(client, 'kube-system', request.packaged)
  const unfinished = request.packaged
    .map(packagedChart)
    .filter((chart) => isDoubtful || !jobOf(cluster.jobs, chart)?.hasSucceeded)
  const charts = [
    ...named.filter(isHelmChart),
    ...named.filter(isChartConfig).map(chartOfConfig),
    ...unfinished,
  ]
  const live = charts.flatMap((chart) => cluster.get(chart) ?? [])
  await readMore(client, cluster, [...request.objects.filter(isHelmChart), ...live].map(releaseOf))
  return cluster
}

const dataKinds = ['namespaces', 'customresourcedefinitions', 'persistentvolumes', 'persistentvolumeclaims']
const volumeFields = ['spec.csi.driver', 'spec.claimRef.namespace', 'spec.claimRef.name']

/** Adds all objects of these CRDs, with their owners. */
export async function readInstances(
  client: Client,
  cluster: Cluster,
  crds: readonly string[],
): Promise<void> {
  if (crds.length === 0) return
  try {
    cluster.add(await readHeads(client, crds))
  } catch (error) {
    if (!(error instanceof ModuleFailure)) throw error
    if (crds.length === 1) cluster.unlisted.add(crds[0]!)
    else for (const crd of crds) await readInstances(client, cluster, [crd])
    return
  }
  await readOwners(client, cluster)
}

/** Adds what the deletion or upgrade of these objects can affect: the objects of their releases, all data, and all owners. */
export async function readDependents(
  client: Client,
  cluster: Cluster,
  roots: readonly KubeObject[],
): Promise<void> {
  if (roots.length === 0) return
  await discover(client, cluster)
  const releases = [
    ...cluster.all().filter(isHelmChart).map(releaseOf),
    ...roots.flatMap((root) => markedRelease(root) ?? []),
  ]
  const addons = roots
    .flatMap(({ metadata }) => metadata.annotations?.['objectset.rio.cattle.io/owner-name'] ?? [])
    .map(addonOf)
  await readMore(client, cluster, [...releases, ...addons])
  await readMore(client, cluster, roots.filter(isChart).flatMap(cluster.renderedBy))
  // The heads lack the marks of other tools, so they come second.
  cluster.add(await readHeads(client, dataKinds, volumeFields))
  await readOwners(client, cluster)
}

async function readOwners(client: Client, cluster: Cluster): Promise<void> {
  for (let count = 0; count < cluster.all().length;) {
    const added = cluster.all().slice(count)
    count += added.length
    await readMore(client, cluster, added.flatMap(ownersOf))
  }
}
