import { ModuleFailure } from 'tsplay'
import { refusal } from 'tsplay/kit'
import { helmArgs } from '../../kubernetes/helm-args.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isHelmChart, labelsOf, releaseOf } from '../kinds.js'
import { pendingCause } from '../plan/chart-problems.js'
import type { ChartStep } from '../plan/charts.js'
import { helmError } from '../preview/by-helm.js'
import { withPrivateChart } from '../preview/with-login.js'
import { isWebhookDown } from '../state/dry-run.js'
import { isPending, readReleases } from '../state/releases.js'
import { interrupted, type Outcome, runController } from './controller.js'
import { runHelm } from './host-helm.js'
import { deleteObjects, type Execution, HangingDeletion, isInterrupted, mark, until } from './objects.js'
import { awaitKinds, awaitOperators } from './prerequisites.js'

async function attempt(execution: Execution, step: ChartStep, adopts = false): Promise<Outcome> {
  if (isInterrupted(execution)) return interrupted
  if (!step.host) return runController(execution, step)
  const release = execution.cluster.releaseOf(step.chart)
  if (release && isPending(release)) return { state: 'failed', cause: pendingCause(release) }
  try {
    const args = await withPrivateChart(execution.host, step.host.args)
    const obstacle = await awaitOperators(execution, args)
    if (isInterrupted(execution)) return interrupted
    // An upgrade may be the repair of a webhook.
    if (obstacle && !(release && isWebhookDown(obstacle))) return { state: 'failed', cause: obstacle }
    await runHelm(execution, { ...args, ...(adopts && { force_conflicts: true }) })
    return { state: 'installed' }
  } catch (error) {
    if (!(error instanceof ModuleFailure)) throw error
    return {
      state: 'failed',
      cause: helmError(String(error.fields.stderr)) ?? error.message,
    }
  }
}

const retryOf = (step: ChartStep): ChartStep => ({ ...step, state: 'failed', writes: [] })

const errorOf = (outcome: Outcome): string => (outcome.state === 'failed' ? outcome.cause : '')

const [managerLabel, nameKey, namespaceKey] = [
  'app.kubernetes.io/managed-by',
  'meta.helm.sh/release-name',
  'meta.helm.sh/release-namespace',
]

/** Lets a release take over dropped objects. Helm names only the first that it wants, so all get its marks for one attempt. */
async function adopt(
  execution: Execution,
  step: ChartStep,
  dropped: readonly KubeObject[],
): Promise<Outcome> {
  const { client, cluster } = execution
  const release = releaseOf(step.chart)
  await mark(client, 'label', dropped, { [managerLabel]: 'Helm' })
  await mark(client, 'annotate', dropped, {
    [nameKey]: release.metadata.name,
    [namespaceKey]: release.metadata.namespace,
  })
  const outcome = await attempt(execution, retryOf(step), true)
  if (outcome.state === 'pending') return outcome
  const isRendered = cluster.indexOf((await readReleases(client, [release]))[0]?.objects() ?? [])
  const others = dropped.filter((live) => !isRendered(live))
  await mark(client, 'annotate', others, { [nameKey]: undefined, [namespaceKey]: undefined })
  for (const value of new Set(others.map((live) => labelsOf(live)[managerLabel])))
    await mark(
      client,
      'label',
      others.filter((live) => labelsOf(live)[managerLabel] === value),
      { [managerLabel]: value },
    )
  return outcome
}

type ReadDropped = () => Promise<KubeObject[]>

/** The webhook of a chart may still be starting when Helm sends the chart's other objects. k3s waits for no webhook. */
async function retryForWebhook(execution: Execution, step: ChartStep, failure: Outcome): Promise<Outcome> {
  const { client, cluster, request, warnings } = execution
  const retry = async (): Promise<Outcome> =>
    isInterrupted(execution) ? failure : attempt(execution, retryOf(step))
  if (!step.host)
    return until(execution, request.wait_timeout, retry, (outcome) => !isWebhookDown(errorOf(outcome)))
  const [release] = await readReleases(client, [step.chart])
  if (!release?.objects().some(({ kind }) => kind.endsWith('WebhookConfiguration'))) return failure
  const outcome = await retry()
  if (outcome.state === 'installed' && !cluster.releaseOf(step.chart))
    warnings.push(
      `${cluster.labelOf(step.chart)} needs its own webhook, so Helm ran twice, and ran no post-install hook`,
    )
  return outcome
}

/** @param isLast whether no later chart can add a CRD that this one lacks */
async function install(
  execution: Execution,
  step: ChartStep,
  readDropped: ReadDropped,
  isLast: boolean,
): Promise<Outcome> {
  if (isInterrupted(execution)) return interrupted
  execution.host.waitsFor?.(`chart ${step.chart.metadata.name}`)
  let outcome = await attempt(execution, step)
  // Helm notices a missing kind before it stores a revision or runs a hook.
  if (isLast && !step.isOptional && (await awaitKinds(execution, errorOf(outcome))))
    outcome = await attempt(execution, retryOf(step))
  if (isWebhookDown(errorOf(outcome))) outcome = await retryForWebhook(execution, step, outcome)
  const [, kind, name] =
    /(\w+) "([^"]+)" in namespace "[^"]*" exists and cannot be imported/.exec(errorOf(outcome)) ?? []
  const dropped = kind === undefined || isInterrupted(execution) ? [] : await readDropped()
  return dropped.some((live) => live.kind === kind && live.metadata.name === name)
    ? adopt(execution, step, dropped)
    : outcome
}

/** A failed hook has had its effects, so it does not run again for the same change. */
const mayNeedOthers = (step: ChartStep, outcome: Outcome): boolean =>
  outcome.state === 'failed' &&
  !step.isOptional &&
  !/\b(job|pod) \S+ failed|\b(Job|Pod)\b.*status: Failed/.test(outcome.cause)

/**
 * Installs the charts in their order. A failed chart gets another attempt if a later one succeeds, because it may need that one.
 * @param readDropped reads the objects of tsplay that nothing requests
 */
export async function installCharts(
  execution: Execution,
  steps: readonly ChartStep[],
  readDropped: ReadDropped,
): Promise<Map<ChartStep, Outcome>> {
  const outcomes = new Map<ChartStep, Outcome>()
  for (let queue = steps; queue.length > 0;) {
    for (const step of queue) {
      const outcome = await install(
        execution,
        outcomes.has(step) ? retryOf(step) : step,
        readDropped,
        step === queue.at(-1),
      )
      if (outcome.state !== 'left' || !outcomes.has(step)) outcomes.set(step, outcome)
    }
    const last = queue.findLast((step) => outcomes.get(step)!.state === 'installed')
    const tried = queue.slice(last ? queue.indexOf(last) : 0)
    queue = last
      ? steps.filter((step) => mayNeedOthers(step, outcomes.get(step)!) && !tried.includes(step))
      : []
  }
  return outcomes
}

/** Uninstalls HelmCharts and releases. @throws ModuleFailure */
export async function uninstallCharts(execution: Execution, charts: readonly KubeObject[]): Promise<void> {
  const { request } = execution
  for (const chart of charts.filter(isHelmChart)) await deleteObjects(execution, [chart])
  for (const { metadata } of charts.filter((chart) => !isHelmChart(chart)))
    if (!isInterrupted(execution))
      await runHelm(
        execution,
        helmArgs.parse({
          ...request.helm,
          name: metadata.name,
          release_namespace: metadata.namespace,
          release_state: 'absent',
        }),
      )
  await checkUninstalled(execution, charts.filter(isHelmChart).map(releaseOf))
}

/** The Job of k3s also succeeds if the uninstall fails. @throws HangingDeletion */
export async function checkUninstalled(execution: Execution, releases: readonly KubeObject[]): Promise<void> {
  const left = await readReleases(execution.client, releases)
  if (left.length > 0 && !isInterrupted(execution))
    throw new HangingDeletion(
      refusal(`k3s could not uninstall ${left.map(execution.cluster.labelOf).join(', ')}`, {
        text: 'Uninstall it with Helm',
        lines: left.map(({ metadata }) => `helm uninstall -n ${metadata.namespace} ${metadata.name}`),
      }),
      left,
    )
}
