import type { Problem, Reason } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isUnknownKind, isWebhookDown } from '../state/dry-run.js'
import { jobOf, noNode } from '../state/jobs.js'
import { isPending } from '../state/releases.js'
import { chartProblem, helmRemedy, unfinishedProblem } from './chart-problems.js'
import type { ChartStep } from './charts.js'
import type { Situation } from './situation.js'

/** The decisions about the charts that need Helm. */
export interface CheckedCharts {
  readonly charts: ChartStep[]
  /** The charts that this run probably leaves uninstalled. They may have a dropped object, so nothing is pruned. */
  readonly blocking: ChartStep[]
  readonly warnings: Reason[]
  readonly lasting: Reason[]
  /** The charts that are skipped because they fail. */
  readonly failures: Problem[]
  readonly refusals: Problem[]
}

/** What else the run does. */
interface Context {
  readonly writesObjects: boolean
  readonly hasLateWrites: boolean
  readonly hasDropped: boolean
}

/** Whether another step may remove the cause of a failed dry run. A failed chart is tried again after later ones. */
function mayBeCured(
  step: ChartStep,
  steps: readonly ChartStep[],
  { request, cluster }: Situation,
  context: Context,
): boolean {
  const { obstacle, crds = [], readsCluster = true } = step.preview!
  const { kind, cause } = obstacle!
  if (kind !== 'rejected') return false
  if (/cannot be imported/.test(cause))
    return context.hasDropped || steps.length > 1 || step.writes.some(({ live }) => live)
  if (
    /execution error at|YAML parse error|error calling|nil pointer|can't evaluate/.test(cause) &&
    !readsCluster
  )
    return false
  // A dry run does not install the chart's own CRDs.
  if (isUnknownKind(cause) && crds.length > 0 && !cluster.releaseOf(step.chart)) return true
  return isWebhookDown(cause) || request.changes_nodes || context.writesObjects || steps.length > 1
}

/** Says once for each reason what the plan could not check. */
export function uncheckedWarnings(steps: readonly Pick<ChartStep, 'chart' | 'preview'>[]): string[] {
  const byText = new Map<string, KubeObject[]>()
  for (const { chart, preview: { unchecked, obstacle, version, crds } = {} } of steps) {
    if (unchecked === undefined || obstacle) continue
    const text = `${unchecked}, so the plan has not checked ${version ? `the ${crds ? '' : 'CRDs, '}templates and values of` : 'the existence and the values of'}`
    byText.set(text, [...(byText.get(text) ?? []), chart])
  }
  return [...byText].map(
    ([text, charts]) => `${text} ${charts.map(({ metadata }) => metadata.name).join(', ')}`,
  )
}

/** Decides which charts to try. No chart that is known to fail stops an operation on the nodes of a running cluster. */
export function checkCharts(
  situation: Situation,
  steps: readonly ChartStep[],
  context: Context,
): CheckedCharts {
  const { request, record, cluster } = situation
  const result: CheckedCharts = {
    charts: [],
    blocking: [],
    warnings: uncheckedWarnings(steps),
    lasting: [],
    failures: [],
    refusals: [],
  }
  const isRecorded = cluster.isAmong(record.entries.map(({ object }) => object))
  const sparesNodes = request.changes_nodes && !request.creates_cluster
  const attempt = (step: ChartStep, ...warnings: Reason[]): void => {
    result.charts.push(step)
    result.warnings.push(...warnings)
  }
  const skip = (step: ChartStep, problem: Problem): void => {
    const isStuck = isRecorded(step.chart) && (jobOf(cluster.jobs, step.chart)?.obstacle ?? noNode) !== noNode
    result[step.state === 'pending' && !isStuck ? 'lasting' : 'failures'].push(problem)
    if (step.state === 'changed' || isRecorded(step.chart)) result.blocking.push(step)
  }
  const checkObstacle = (step: ChartStep, kind: string, cause: string): void => {
    const label = cluster.labelOf(step.chart)
    const problem = chartProblem(
      step.chart,
      `${label} cannot be installed: ${cause}`,
      helmRemedy(step, cause, cluster),
    )
    if (kind === 'unreachable') {
      attempt({ ...step, isOptional: sparesNodes }, problem)
      result.blocking.push(step)
    } else if (mayBeCured(step, steps, situation, context))
      attempt(
        step,
        `${label} is unchecked, because it may need another step first: ${cause.split(/\n|: invalid ownership/)[0]}`,
      )
    else if (sparesNodes) skip(step, problem)
    else if (request.creates_cluster) attempt(step, problem)
    else result.refusals.push(problem)
  }
  for (const step of steps) {
    const { chart, state, host, preview } = step
    if (state === 'failed' || (host && isPending(cluster.releaseOf(chart)))) {
      const handle = request.changes_nodes ? skip : attempt
      handle(step, unfinishedProblem(step, cluster))
    } else if (state === 'pending' && !context.hasLateWrites) skip(step, unfinishedProblem(step, cluster))
    else if (preview?.obstacle) checkObstacle(step, preview.obstacle.kind, preview.obstacle.cause)
    else attempt(preview?.mayBeDown ? { ...step, isOptional: sparesNodes } : step)
  }
  return result
}
