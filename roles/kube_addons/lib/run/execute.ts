import { ModuleFailure } from 'tsplay'
import { mustKubectl } from 'tsplay/roles/kube_modules/lib/client.js'
import { type KubeObject, referenceTo } from 'tsplay/roles/kube_modules/lib/manifest.js'
import {
  isBase,
  isChart,
  isChartConfig,
  isKeptByHelm,
  isWorkload,
  keepAnnotation,
  releaseOf,
} from '../kinds.js'
import type { ChartStep } from '../plan/charts.js'
import { entriesOf } from '../plan/ownership.js'
import type { Plan } from '../plan/plan.js'
import { confirmedDeletions, droppedIn, interimEntries } from '../plan/progress.js'
import { planRemovals } from '../plan/removals.js'
import { writeOf } from '../state/dry-run.js'
import { type Entry, isEmptyRecord, recordObject, type StoredRecord } from '../state/record.js'
import { readMore } from '../state/survey.js'
import { installCharts, uninstallCharts } from './charts.js'
import type { Outcome } from './controller.js'
import { readSituation } from './forecast.js'
import { applyWrites, deleteObjects, type Execution, mark } from './objects.js'
import { awaitFiles, checkWorkloads } from './workloads.js'

/** Writes the record, or deletes an empty one. */
async function save(
  execution: Execution,
  former: StoredRecord,
  entries: readonly Entry[],
): Promise<StoredRecord> {
  const { client, request } = execution
  const record = {
    entries,
    files: [...new Set([...request.files, ...former.files])],
    commit: request.checkout[0],
  }
  const object = recordObject(record)
  if (isEmptyRecord(record)) {
    if (former.live)
      await mustKubectl(client, ['delete', '-f', '-', '--ignore-not-found'], [referenceTo(object)])
  } else if (former.needsMigration || JSON.stringify(recordObject(former)) !== JSON.stringify(object))
    await applyWrites(execution, [writeOf(object, former.live)])
  return { ...record, live: isEmptyRecord(record) ? undefined : object, needsMigration: false }
}

/** Applies the objects and the charts. It fills `outcomes` also if it fails. @throws ModuleFailure */
async function change(
  execution: Execution,
  plan: Plan,
  record: StoredRecord,
  outcomes: Map<ChartStep, Outcome>,
): Promise<void> {
  const { client, request, cluster, warnings } = execution
  await uninstallCharts(
    execution,
    plan.replaced.map(({ live }) => live),
  )
  await applyWrites(execution, plan.bases)
  await applyWrites(execution, plan.early)
  const unprotected = plan.protects.filter((live) => !isKeptByHelm(live))
  await mark(client, 'annotate', unprotected, { [keepAnnotation]: 'keep' })
  const readDropped = async (): Promise<KubeObject[]> =>
    droppedIn(await readSituation(client, request, record))
  const errors: string[] = []
  for (const [step, outcome] of await installCharts(execution, plan.charts, readDropped)) {
    outcomes.set(step, outcome)
    if (outcome.state === 'failed') errors.push(`${cluster.labelOf(step.chart)} has failed: ${outcome.cause}`)
    if (outcome.state === 'pending')
      warnings.push(`${cluster.labelOf(step.chart)} is not installed yet: ${outcome.cause}`)
  }
  if (errors.length > 0)
    throw new ModuleFailure(`${errors.join('\n')}\nCorrect the chart or its values, and repeat the command`)
  if (areInstalled(outcomes)) await mark(client, 'annotate', unprotected, { [keepAnnotation]: undefined })
  await awaitFiles(execution, plan.awaited)
  await applyWrites(execution, plan.late)
}

const areInstalled = (outcomes: ReadonlyMap<ChartStep, Outcome>): boolean =>
  [...outcomes.values()].every(({ state }) => state === 'installed')

/** Custom objects go first, while their operators can still finalize them. Pods go before their claims and namespaces. */
async function deleteInOrder(execution: Execution, objects: readonly KubeObject[]): Promise<void> {
  const { cluster } = execution
  const isCustom = (live: KubeObject): boolean =>
    !isChartConfig(live) && cluster.get(cluster.crdOf(live)) !== undefined
  const plain = objects.filter((live) => !isChart(live) && !isBase(live))
  await deleteObjects(execution, plain.filter(isCustom))
  await uninstallCharts(execution, objects.filter(isChart))
  await deleteObjects(
    execution,
    plain.filter((live) => !isCustom(live)),
  )
  await deleteObjects(execution, objects.filter(isBase))
}

/**
 * Executes a plan. Before it deletes, it reads the cluster again, because a chart may have taken over a dropped object.
 * @returns the final record, and the files that the caller must delete
 */
export async function execute(
  execution: Execution,
  plan: Plan,
  former: StoredRecord,
): Promise<{ record: StoredRecord; files: string[] }> {
  const { client, request, warnings } = execution
  const interim = await save(execution, former, interimEntries(execution.cluster, plan))
  const outcomes = new Map<ChartStep, Outcome>()
  const failure = await change(execution, plan, interim, outcomes).catch((error: unknown) => {
    if (error instanceof ModuleFailure) return error
    throw error
  })

  const situation = await readSituation(client, request, interim)
  const { cluster } = situation
  const entries = entriesOf(situation)
  // A local chart counts as applied once Helm has stored a revision of it, even a failed one.
  const stored = plan.charts.filter(
    ({ chart, host }) =>
      host && cluster.releaseOf(chart)?.revision !== execution.cluster.releaseOf(chart)?.revision,
  )
  const digests = new Map(stored.map(({ chart, host }) => [cluster.idOf(chart), { source: host!.digest }]))
  const requested = entries.requested
    .filter(({ uid, file }) => uid !== undefined || file !== undefined)
    .map((entry) => ({ ...entry, ...digests.get(cluster.idOf(entry.object)) }))
  if (failure) {
    const wasDropped = cluster.indexOf(plan.entries.dropped.map(({ object }) => object))
    const isLeft = cluster.indexOf(droppedIn(situation))
    await save(execution, interim, [
      ...requested,
      ...entries.dropped.filter(({ object }) => wasDropped(object) || isLeft(object)),
    ])
    throw new ModuleFailure([failure.message, ...warnings].join('\n'))
  }

  const removals = planRemovals(situation, entries)
  if (removals.refusals.length > 0) throw new ModuleFailure(removals.refusals.join('\n'))
  const isDone = plan.charts.every(
    (step) => ['policy', 'starting'].includes(step.state) || outcomes.get(step)!.state === 'installed',
  )
  const deleted = confirmedDeletions(plan, removals.deleted, isDone)
  const postponed = removals.deleted.map(({ live }) => live).filter((live) => !deleted.includes(live))
  await deleteInOrder({ ...execution, cluster }, deleted)
  const isPostponed = cluster.indexOf(postponed)
  const record = await save(execution, interim, [
    ...requested,
    ...removals.kept,
    ...entries.dropped.filter(({ object }) => isPostponed(object)),
  ])
  warnings.push(
    ...removals.warnings,
    ...postponed.map(
      (live) => `${cluster.labelOf(live)} is no longer requested, and is kept until a later run`,
    ),
  )

  const charts = plan.charts
    .filter((step) => outcomes.get(step)!.state === 'installed')
    .map(({ chart }) => chart)
  await readMore(client, cluster, charts.map(releaseOf))
  const changed = [
    ...[...plan.early, ...plan.late].map(({ object }) => object),
    ...plan.awaited.flatMap(({ objects = [] }) => objects),
    ...charts.flatMap(cluster.renderedBy),
  ]
  await checkWorkloads(execution, changed.filter(isWorkload))
  return { record, files: isDone ? plan.files.filter((name) => removals.files.includes(name)) : [] }
}
