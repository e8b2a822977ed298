import { type Client, getKind } from 'tsplay/roles/kube_modules/lib/client.js'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import type { Request } from '../input/request.js'
import { planCharts } from '../plan/charts.js'
import { entriesOf, type Situation } from '../plan/ownership.js'
import { type Forecast, upgrades } from '../plan/plan.js'
import { objectsWithPolicy, packagedConfigs } from '../plan/policy.js'
import { movedCharts } from '../plan/removals.js'
import { scaledClaims, setsReplicas } from '../plan/replicas.js'
import { dryRun, writeOf } from '../state/dry-run.js'
import { readHostCharts } from '../state/host-charts.js'
import type { StoredRecord } from '../state/record.js'
import { readDependents, readMore, survey } from '../state/survey.js'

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
  const writes = [
    ...configs.map((config) => writeOf(config, undefined)),
    ...(await dryRun(client, cluster, requested)),
  ]
  const steps = planCharts(situation, objects, writes, await readHostCharts(client.host, request, cluster))
  await readDependents(
    client,
    cluster,
    steps.filter(upgrades).flatMap(({ chart }) => cluster.releaseOf(chart) ?? []),
  )
  await readMore(client, cluster, writes.flatMap(scaledClaims))
  if (request.objects.some(setsReplicas))
    cluster.add((await getKind(client, ['horizontalpodautoscalers.autoscaling', '--all-namespaces'])) ?? [])
  return { ...situation, objects, writes, steps }
}
