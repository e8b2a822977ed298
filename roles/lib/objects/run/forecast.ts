import { type Client, getKind } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { readPolicies } from '../../kubernetes/network-policies.js'
import { exposedCharts } from '../handover/detached.js'
import type { Request } from '../input/request.js'
import { isChart } from '../kinds.js'
import { planCharts, runsHelm } from '../plan/charts.js'
import { hasExpired } from '../plan/expiring-jobs.js'
import { ignoredPaths, withLiveFields } from '../plan/fields.js'
import { doubtfulPolicies } from '../plan/network-policies.js'
import { entriesOf } from '../plan/ownership.js'
import type { Forecast } from '../plan/plan.js'
import { objectsWithPolicy, packagedConfigs } from '../plan/policy.js'
import { crdsServedBy, isRole } from '../plan/removal/operators.js'
import { leavingSources } from '../plan/removal/sources.js'
import { movedCharts } from '../plan/removals.js'
import { scaledClaims, setsReplicas } from '../plan/replicas.js'
import type { Situation } from '../plan/situation.js'
import { dryRun, writeOf } from '../state/dry-run.js'
import { readHostCharts } from '../state/host-charts.js'
import type { StoredRecord } from '../state/record.js'
import { readDependents, readInstances, readMore, survey } from '../state/survey.js'
import { readPreviews } from './previews.js'

/** Reads all that `planRemovals` needs. */
export async function readSituation(
  client: Client,
  request: Request,
  record: StoredRecord,
): Promise<Situation> {
  const cluster = await survey(client, request, record)
  const situation = { request, record, cluster }
  const unjudged = record.needsMigration ? record.entries : []
  const leaving = [...entriesOf(situation).dropped, ...unjudged].map(({ object }) => object)
  const roots = [...leaving, ...request.absent].flatMap(
    (object): KubeObject | [] => cluster.get(object) ?? [],
  )
  await readDependents(client, cluster, [...roots, ...movedCharts(situation)])
  if (roots.length === 0) return situation
  const entries = entriesOf(situation)
  const crds = leavingSources(situation, entries).flatMap(({ parts }) => crdsServedBy(parts, cluster))
  if (crds.length > 0) {
    // The roles of a requested chart tell whether it has taken over.
    const charts = entries.requested.flatMap(({ object }) => (isChart(object) && cluster.get(object)) || [])
    await readMore(client, cluster, charts.flatMap(cluster.renderedBy).filter(isRole))
    await readInstances(client, cluster, [...new Set(crds.map(({ metadata }) => metadata.name))])
  }
  return situation
}

/** Reads all that `planOf` needs, and changes nothing. */
export async function readForecast(
  client: Client,
  request: Request,
  record: StoredRecord,
): Promise<Forecast> {
  const situation = await readSituation(client, request, record)
  const { cluster } = situation
  const [requested, configs] = [
    objectsWithPolicy(situation, entriesOf(situation)),
    packagedConfigs(situation),
  ]
  const objects = [...configs, ...requested]
  const ignored = ignoredPaths(request, cluster)
  const pairs = [...requested, ...request.chartSecrets]
    .filter((object) => !hasExpired(object, situation))
    .map((object) => withLiveFields(object, cluster.get(object), ignored(object)))
  const tried = [
    ...configs.map((config) => writeOf(config, cluster.get(config))),
    ...(await dryRun(client, cluster, pairs)),
  ]
  const hostCharts = await readHostCharts(client.host, request, cluster)
  const { steps, crds } = await readPreviews(
    client,
    situation,
    objects,
    hostCharts,
    planCharts(situation, objects, tried, hostCharts),
  )
  const pinned = new Map(
    steps.flatMap((step) => step.writes).map((write) => [cluster.idOf(write.object), write]),
  )
  const writes = tried.map((write) => pinned.get(cluster.idOf(write.object)) ?? write)
  await readDependents(
    client,
    cluster,
    steps.filter(runsHelm).flatMap(({ chart }) => cluster.releaseOf(chart) ?? []),
  )
  await readMore(client, cluster, [
    ...writes.flatMap(scaledClaims),
    ...exposedCharts(situation).flatMap(cluster.renderedBy),
  ])
  if (request.objects.some(setsReplicas))
    cluster.add((await getKind(client, ['horizontalpodautoscalers.autoscaling', '--all-namespaces'])) ?? [])
  const daemonImages =
    doubtfulPolicies(request, cluster).length > 0 ? (await readPolicies(client)).images : []
  return { ...situation, objects, writes, steps, crds, daemonImages }
}
