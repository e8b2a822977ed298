import type { KubeObject } from '../../kubernetes/manifest.js'
import { isChart, isRelease, isWorkload, releaseOf, uidOf } from '../kinds.js'
import { type ChartStep, upgrades } from '../plan/charts.js'
import { isExpiring } from '../plan/expiring-jobs.js'
import type { Plan } from '../plan/plan.js'
import type { Wait } from '../state/record.js'
import { readMore } from '../state/survey.js'
import { checkUninstalled } from './charts.js'
import { awaitDeletion, type Execution, HangingDeletion } from './objects.js'
import { checkWorkloads } from './workloads.js'

const writtenObjects = ({ early, late }: Plan): KubeObject[] =>
  [...early, ...late].map(({ object }) => object)

const changedWorkloads = (plan: Plan): KubeObject[] =>
  [...writtenObjects(plan), ...plan.awaited.flatMap(({ objects = [] }) => objects)].filter(isWorkload)

/** Returns the waits to record before the first change, so that a run that fails or is killed loses none. */
export function openWaits({ request }: Execution, plan: Plan): Wait[] {
  const charts = plan.charts
    .filter((step) => upgrades(step) || step.state === 'starting')
    .map(({ chart }) => chart)
  const added = request.wait
    ? [...changedWorkloads(plan), ...writtenObjects(plan).filter(isExpiring), ...charts]
    : []
  return [...plan.waits.due, ...plan.waits.later, ...added.map((object) => ({ object }))]
}

export const deletionWaits = (failure: unknown): Wait[] =>
  failure instanceof HangingDeletion
    ? failure.remaining.map((object) => ({ object, deletedUid: uidOf(object) }))
    : []

/** Returns the live objects that an earlier run has not seen become ready or complete. */
export const awaitedAgain = ({ cluster }: Execution, { waits }: Plan): KubeObject[] =>
  waits.due.flatMap(({ object, deletedUid }) => (!deletedUid && cluster.get(object)) || [])

/**
 * Waits for the changed workloads, and repeats the waits of earlier runs.
 * @param installed the steps that have succeeded
 * @returns the waits that remain for a later run
 * @throws ModuleFailure
 */
export async function finishWaits(
  execution: Execution,
  plan: Plan,
  installed: readonly ChartStep[],
): Promise<Wait[]> {
  const { client, cluster } = execution
  const hanging = plan.waits.due.flatMap(
    ({ object, deletedUid }) => (deletedUid && cluster.get(object)) || [],
  )
  await awaitDeletion(
    execution,
    hanging.filter((live) => !isRelease(live)),
  )
  await checkUninstalled(execution, hanging.filter(isRelease))

  const again = awaitedAgain(execution, plan)
  const charts = [...installed.map(({ chart }) => chart), ...again.filter(isChart)]
  await readMore(client, cluster, charts.map(releaseOf))
  const workloads = [...changedWorkloads(plan), ...again, ...charts.flatMap(cluster.renderedBy)].filter(
    isWorkload,
  )
  await checkWorkloads(execution, workloads, again.length > 0)

  const isChecked = cluster.indexOf([...charts, ...workloads])
  const isLeft = (wait: Wait): boolean =>
    plan.waits.later.includes(wait) || (isChart(wait.object) && !wait.deletedUid)
  return openWaits(execution, plan).filter((wait) => isLeft(wait) && !isChecked(wait.object))
}
