import { ModuleFailure } from 'tsplay'
import { type Problem, refusal } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isKeptByHelm, keepAnnotation, protectedAnnotation } from '../kinds.js'
import { chartProblem, helmRemedy } from '../plan/chart-problems.js'
import { type ChartStep, unfinishedState } from '../plan/charts.js'
import { someOf } from '../plan/names.js'
import type { Plan } from '../plan/plan.js'
import { droppedIn } from '../plan/progress.js'
import type { Write } from '../state/dry-run.js'
import { noNode } from '../state/jobs.js'
import type { StoredRecord } from '../state/record.js'
import { installCharts, uninstallCharts } from './charts.js'
import { holdClaims, releaseClaims } from './claims.js'
import { interrupted, type Outcome } from './controller.js'
import { readSituation } from './forecast.js'
import type { JobWatch } from './job-watch.js'
import { applyWrites, type Execution, mark, stopIfInterrupted } from './objects.js'
import { awaitFiles } from './workloads.js'

/** What the run has done, also if it fails. */
export interface Progress {
  readonly outcomes: Map<ChartStep, Outcome>
  readonly jobs: JobWatch
  hasCrds?: boolean
}

/** Returns the errors of the charts that stop the run, and adds the other problems. */
function chartErrors({ cluster, warnings, failures }: Execution, outcomes: Progress['outcomes']): Problem[] {
  return [...outcomes].flatMap(([step, outcome]) => {
    if (outcome.state === 'installed') return []
    const [label, { state, cause }] = [cluster.labelOf(step.chart), outcome]
    if (state === 'left') return refusal(`${label} was not started: ${cause}`)
    if (state === 'failed' && !step.isOptional)
      return chartProblem(step.chart, `${label} has failed: ${cause}`, helmRemedy(step, cause, cluster))
    // The inventory does not request the packaged charts of k3s, and the first agent may join later.
    const isExpected =
      step.state === 'policy' || (step.state === 'starting' && step.isOptional) || cause === noNode
    if (isExpected) warnings.push(`${label} is not installed yet: ${cause}`)
    else failures.push(chartProblem(step.chart, `${label} is not installed yet: ${cause}`))
    return []
  })
}

const objectsOf = (...writes: (readonly Write[])[]): KubeObject[] => writes.flat().map(({ object }) => object)

/** Applies the objects and the charts. @throws ModuleFailure */
export async function change(
  execution: Execution,
  plan: Plan,
  record: StoredRecord,
  progress: Progress,
): Promise<void> {
  const { client, request } = execution
  const { outcomes, jobs } = progress
  const rest = [...plan.charts.map(({ chart }) => chart), ...objectsOf(plan.early, plan.late)]
  const bases = [...plan.bases, ...plan.crds.flatMap(({ writes }) => writes)]
  await uninstallCharts(
    execution,
    plan.replaced.map(({ live }) => live),
  )
  stopIfInterrupted(execution, 'applied', [...rest, ...objectsOf(bases)])
  await applyWrites(execution, bases)
  progress.hasCrds = true
  stopIfInterrupted(execution, 'applied', rest)
  await jobs.apply(plan.early)
  const marked = plan.protects.filter(
    (live) => !isKeptByHelm(live) || live.metadata.annotations?.[protectedAnnotation],
  )
  await mark(client, 'annotate', marked, { [keepAnnotation]: 'keep', [protectedAnnotation]: 'true' })
  await holdClaims(execution, plan.holds)
  const readDropped = async (): Promise<KubeObject[]> =>
    droppedIn(await readSituation(client, request, record))
  for (const [step, outcome] of await installCharts(execution, plan.charts, readDropped))
    outcomes.set(step, outcome)
  // k3s may still run Helm for an unfinished chart.
  const unfinished = [...outcomes].flatMap(([{ chart, host }, outcome]) =>
    host ||
    outcome.state === 'installed' ||
    (outcome === interrupted && !unfinishedState(chart, execution.cluster))
      ? []
      : chart,
  )
  const isAtRisk = execution.cluster.indexOf(unfinished.flatMap(execution.cluster.renderedBy))
  await mark(
    client,
    'annotate',
    marked.filter((live) => !isAtRisk(live)),
    { [keepAnnotation]: undefined, [protectedAnnotation]: undefined },
  )
  await releaseClaims(
    execution,
    plan.holds.filter(({ set }) => !isAtRisk(set)),
  )
  const errors = chartErrors(execution, outcomes)
  const late = someOf(objectsOf(plan.late).map(execution.cluster.labelOf))
  if (errors.length > 0) throw new ModuleFailure([...errors, ...(late ? [`not applied: ${late}`] : [])])
  await awaitFiles(execution, plan.awaited)
  stopIfInterrupted(execution, 'applied', objectsOf(plan.late))
  await jobs.apply(plan.late)
}
