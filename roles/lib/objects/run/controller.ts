import { getObjects, mustKubectl } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { uidOf } from '../kinds.js'
import { pendingCause } from '../plan/chart-problems.js'
import type { ChartStep } from '../plan/charts.js'
import { type ChartJob, jobError, logAdvice, toleratedFailures } from '../state/jobs.js'
import { type Attempt, isPending, type Release } from '../state/releases.js'
import { follows, nextJob, readJob, readRelease, restartJob, settle } from './helm-job.js'
import { applyWrites, type Execution, isInterrupted, until } from './objects.js'

/** The result of a run of Helm. `left`: it has not started. */
export type Outcome =
  { readonly state: 'installed' } | { readonly state: 'failed' | 'pending' | 'left'; readonly cause: string }

export const interrupted: Outcome = { state: 'left', cause: 'the run was interrupted' }

/** While a cluster starts, the repository may not answer, and Traefik may precede its CRDs. */
const isTransient = (error: string): boolean =>
  /dial tcp|timeout|connection re|currently unable|cluster unreachable|Required CRDs are missing/.test(error)

/** The Job and the release before the awaited run of Helm. */
interface Baseline {
  readonly job?: ChartJob | undefined
  readonly release?: Release | undefined
}

/** Returns the revisions that the current settings have made. */
const newAttempts = (job: ChartJob, release: Release | undefined, before: Baseline): Attempt[] =>
  (release?.attempts ?? []).filter(
    ({ uid, configHash }) =>
      !before.release?.attempts.some((each) => each.uid === uid) &&
      (configHash ?? job.configHash) === (job.configHash ?? configHash),
  )

/** Judges by the release, because a Job also succeeds after a failure, and without running Helm. Returns undefined while it is open. */
async function outcomeOf(
  execution: Execution,
  chart: KubeObject,
  job: ChartJob,
  release: Release | undefined,
  before: Baseline,
): Promise<Outcome | undefined> {
  const attempts = newAttempts(job, release, before)
  if (attempts.at(-1)?.status === 'deployed' && job.hasSucceeded) return { state: 'installed' }
  // A Job without a policy is not that of klipper-helm, and may store no release.
  if (job.hasSucceeded && job.policy === undefined) return { state: 'installed' }
  if (job.policy === 'reinstall' && !job.hasSucceeded && job.failures < 2) return undefined
  const failure = release?.failures.length
    ? attempts.findLast(({ status }) => status === 'failed')
    : undefined
  // A restarted Job marks the revision that it has lost as failed, and continues.
  if (failure && (job.policy === 'retry' || !job.isRunning))
    return { state: 'failed', cause: failure.description }
  if (job.failures === 0 || job.isRunning) return undefined
  const error = await jobError(execution.client, job)
  if ((error === undefined || isTransient(error)) && job.failures < toleratedFailures) return undefined
  return { state: 'failed', cause: error ?? logAdvice(chart) }
}

/**
 * With `abort`, a Job refuses a failed release even with new values. Without the failed revisions, its next attempt upgrades the
 * deployed one. Returns whether there were any.
 */
async function clearFailures(
  execution: Execution,
  job: ChartJob,
  release: Release | undefined,
  before: Baseline,
): Promise<boolean> {
  if (
    job.policy !== 'abort' ||
    release?.status !== 'failed' ||
    !before.release ||
    newAttempts(job, release, before).length > 0
  )
    return false
  // The Job itself repairs a pending upgrade, and marks it as failed first.
  if (isInterrupted(execution) || (isPending(before.release) && (job.failures === 0 || job.isRunning)))
    return true
  await mustKubectl(execution.client, ['delete', '-f', '-', '--ignore-not-found'], release.failures)
  return true
}

/** The polls after which an obstacle counts, or a finished Job that k3s has not replaced. */
const patience = 5

async function awaitOutcome(
  execution: Execution,
  chart: KubeObject,
  before: Baseline = {},
): Promise<Outcome> {
  const { wait_timeout: limit } = execution.request
  let [last, stalls, restarted]: [ChartJob | undefined, number, boolean] = [undefined, 0, false]
  const read = async (): Promise<Outcome | undefined> => {
    const job = await readJob(execution, chart)
    if (!follows(job, before.job)) return undefined
    if (job.isOverlooked && (await restartJob(execution, job))) return undefined
    const isStuck = job.hasSucceeded || (job.obstacle && !execution.mayAddNetwork)
    stalls =
      isStuck && uidOf(job.object) === uidOf(last?.object) && job.hasSucceeded === last?.hasSucceeded
        ? stalls + 1
        : 0
    last = job
    const isTelling =
      job.hasSucceeded || job.failures > 0 || job.policy === 'retry' || before.release?.status === 'failed'
    const release = isTelling ? await readRelease(execution, chart) : undefined
    if (await clearFailures(execution, job, release, before)) return undefined
    const outcome = await outcomeOf(execution, chart, job, release, before)
    if (outcome || stalls < patience) return outcome
    if (!job.hasSucceeded) return { state: 'pending', cause: job.obstacle! }
    if (restarted)
      return {
        state: 'failed',
        cause:
          release && isPending(release)
            ? pendingCause(release)
            : `its Job has not run Helm; ${logAdvice(chart)}`,
      }
    restarted = await restartJob(execution, job)
    return undefined
  }
  const outcome = await until(execution, limit, read, (found) => found !== undefined)
  if (!outcome && isInterrupted(execution))
    return { state: 'pending', cause: `k3s continues without tsplay; ${logAdvice(chart)}` }
  const { failures = 0, isRunning = false } = (last as ChartJob | undefined) ?? {}
  return (
    outcome ?? {
      state: failures > 0 && !isRunning ? 'failed' : 'pending',
      cause: `Helm has not succeeded in ${limit} s; ${logAdvice(chart)}`,
    }
  )
}

async function awaitStart(execution: Execution, chart: KubeObject): Promise<Outcome> {
  const job = await until(execution, execution.request.timeout / 3, () => readJob(execution, chart), Boolean)
  if (job) return awaitOutcome(execution, chart)
  return (await isSkipped(execution, chart))
    ? { state: 'installed' }
    : { state: 'pending', cause: 'k3s has started no Job for it' }
}

/** A file `.skip` keeps k3s from adding a packaged chart. */
const isSkipped = async ({ client }: Execution, chart: KubeObject): Promise<boolean> =>
  !(await getObjects(client, [chart]))[0]

/** Makes k3s run Helm once for a HelmChart, and waits for the result. */
export async function runController(
  execution: Execution,
  { chart, writes, state }: ChartStep,
): Promise<Outcome> {
  if (state === 'pending') return awaitOutcome(execution, chart)
  if (state === 'starting') return awaitStart(execution, chart)
  const { job: former, release, isBusy } = await settle(execution, chart)
  if (isInterrupted(execution)) return interrupted
  if (isBusy)
    return { state: 'left', cause: `Helm is still at work on an earlier change; ${logAdvice(chart)}` }
  if (writes.length === 0 && former?.hasSucceeded && release?.status === 'deployed')
    return { state: 'installed' }
  await applyWrites(execution, writes)
  if (!former && (await isSkipped(execution, chart))) return { state: 'installed' }
  const job = writes.length > 0 ? await nextJob(execution, chart, former) : former
  if (!follows(job, former) && !(await restartJob(execution, job)) && writes.length === 0)
    return awaitOutcome(execution, chart, { release })
  return awaitOutcome(execution, chart, { job: former, release })
}
