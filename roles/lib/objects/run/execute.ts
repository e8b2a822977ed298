import { ModuleFailure } from 'tsplay'
import type { Request } from '../input/request.js'
import { isChartConfig, isHelmChart, isJob } from '../kinds.js'
import { someOf } from '../plan/names.js'
import { entriesOf } from '../plan/ownership.js'
import type { Plan } from '../plan/plan.js'
import { confirmedDeletions, droppedIn, interimEntries } from '../plan/progress.js'
import { planRemovals } from '../plan/removals.js'
import type { Entry, StoredRecord, Wait } from '../state/record.js'
import { change, type Progress } from './change.js'
import { deleteInOrder, deleteUnusedChartSecrets } from './deletions.js'
import { readSituation } from './forecast.js'
import { detachCharts, finishHandOver } from './hand-over.js'
import { JobWatch } from './job-watch.js'
import { type Execution, isInterrupted } from './objects.js'
import { save } from './record.js'
import { awaitedAgain, deletionWaits, finishWaits, openWaits } from './waits.js'
import { canRunPods } from './workloads.js'

function asFailure(error: unknown): ModuleFailure {
  if (error instanceof ModuleFailure) return error
  throw error
}

/**
 * Executes a plan. Before it deletes, it reads the cluster again, because a chart may have taken over a dropped object.
 * @returns the final record, and the files that the caller must delete
 */
async function executeSteps(
  execution: Execution,
  plan: Plan,
  former: StoredRecord,
): Promise<{ record: StoredRecord; files: string[] }> {
  const { client, request, warnings } = execution
  let interim = await save(
    execution,
    former,
    interimEntries(execution.cluster, plan),
    openWaits(execution, plan),
  )
  await detachCharts(execution, plan.detached)
  const progress: Progress = { outcomes: new Map(), jobs: new JobWatch(execution) }
  const { outcomes, jobs } = progress
  const failure = await change(execution, plan, interim, progress).catch(asFailure)
  jobs.resume(awaitedAgain(execution, plan).filter(isJob))
  if (jobs.isOpen) {
    const withJobs = (): Entry[] =>
      interim.entries.map((entry) => ({ ...entry, ...jobs.ranOf(entry.object) }))
    // A run that is killed while it waits must not start the Jobs again.
    interim = await save(execution, interim, withJobs())
    await jobs.wait(!failure && (await canRunPods(execution)) ? request.wait_timeout : 0)
    interim = await save(execution, interim, withJobs())
    execution[jobs.hasFailure ? 'failures' : 'warnings'].push(...jobs.problems())
  }

  const situation = await readSituation(client, request, interim)
  const { cluster } = situation
  const entries = entriesOf(situation)
  // A local chart counts as applied once Helm has stored a revision of it, even a failed one.
  const stored = plan.charts.filter(
    ({ chart, host }) =>
      host && cluster.releaseOf(chart)?.revision !== execution.cluster.releaseOf(chart)?.revision,
  )
  const digests = new Map(stored.map(({ chart, host }) => [cluster.idOf(chart), { source: host!.digest }]))
  const hasCrds = cluster.indexOf(progress.hasCrds ? plan.crds.map(({ chart }) => chart) : [])
  const isUnread = cluster.indexOf(
    plan.charts.flatMap(({ chart, preview }) => (preview && !preview.crds ? chart : [])),
  )
  const requested = entries.requested
    .filter(({ uid, file, ran }) => (uid ?? file ?? ran) !== undefined)
    .map(
      (entry): Entry => ({
        ...entry,
        ...digests.get(cluster.idOf(entry.object)),
        ...(hasCrds(entry.object) && { hasCrds: true }),
        ...(isUnread(entry.object) && { hasCrds: undefined }),
      }),
    )
  const waitsAfter = (error: unknown): Wait[] => [...openWaits(execution, plan), ...deletionWaits(error)]
  if (failure || isInterrupted(execution) || (request.wait && jobs.hasFailure)) {
    const wasDropped = cluster.indexOf(plan.entries.dropped.map(({ object }) => object))
    const isLeft = cluster.indexOf(droppedIn(situation))
    await save(
      execution,
      interim,
      [...requested, ...entries.dropped.filter(({ object }) => wasDropped(object) || isLeft(object))],
      waitsAfter(failure),
    )
    const left = someOf(
      plan.deleted.map(({ live }) => cluster.labelOf(live)),
      8,
    )
    const problems = [
      ...(failure ? (failure.problems ?? [failure.message]) : []),
      ...execution.failures,
      ...warnings,
      ...(left ? [`not deleted: ${left}`] : []),
    ]
    throw new ModuleFailure(
      problems.length > 0 ? problems : ['interrupted after all objects and charts were applied'],
    )
  }

  const removals = planRemovals(situation, entries)
  if (removals.refusals.length > 0) throw new ModuleFailure(removals.refusals)
  const isDone = plan.charts.every(
    (step) => ['policy', 'starting'].includes(step.state) || outcomes.get(step)!.state === 'installed',
  )
  const deleted = confirmedDeletions(plan, removals.deleted, isDone)
  const postponed = removals.deleted.map(({ live }) => live).filter((live) => !deleted.includes(live))
  const unfinished = await deleteInOrder({ ...execution, cluster }, deleted).catch(asFailure)
  if (unfinished) {
    await save(execution, interim, [...requested, ...entries.dropped], waitsAfter(unfinished))
    throw unfinished
  }
  if (former.entries.some(({ object }) => isHelmChart(object) || isChartConfig(object)))
    await deleteUnusedChartSecrets(execution)
  const isPostponed = cluster.indexOf(postponed)
  const record = await save(execution, interim, [
    ...requested,
    ...removals.kept,
    ...entries.dropped.filter(({ object }) => isPostponed(object)),
  ])
  warnings.push(
    ...removals.warnings,
    ...(postponed.length > 0
      ? [`no longer requested, but kept until a later run: ${someOf(postponed.map(cluster.labelOf))}`]
      : []),
  )

  const installed = plan.charts.filter((step) => outcomes.get(step)!.state === 'installed')
  const waits = await finishWaits({ ...execution, cluster }, plan, installed)
  return {
    record: isInterrupted(execution) ? record : await save(execution, record, record.entries, waits),
    files: isDone && postponed.length === 0 ? plan.files.filter((name) => removals.files.includes(name)) : [],
  }
}

/**
 * Executes a plan, and hands over what `state: initial` has installed, even if another step has failed.
 * @param given the request before `withHandOver`
 */
export async function execute(
  execution: Execution,
  plan: Plan,
  former: StoredRecord,
  given: Request,
): ReturnType<typeof executeSteps> {
  if (execution.request.initial.length === 0) return executeSteps(execution, plan, former)
  const { files } = await executeSteps(execution, plan, former).catch(async (error: unknown) => {
    if (error instanceof ModuleFailure) await finishHandOver(execution, given).catch(asFailure)
    throw error
  })
  return { files, record: await finishHandOver(execution, given) }
}
