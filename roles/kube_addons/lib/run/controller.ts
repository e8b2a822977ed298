import { getObjects, mustKubectl } from 'tsplay/roles/kube_modules/lib/client.js'
import { type KubeObject, referenceTo } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { releaseOf, uidOf } from '../kinds.js'
import type { ChartStep } from '../plan/charts.js'
import { type ChartJob, jobError, jobOf, logAdvice, readJobs, toleratedFailures } from '../state/jobs.js'
import { type Release, readReleases } from '../state/releases.js'
import { applyWrites, type Execution, until } from './objects.js'

/** The result of a run of Helm. */
export type Outcome =
  | { readonly state: 'installed' }
  | { readonly state: 'failed' | 'pending'; readonly cause: string }

const readJob = async ({ client }: Execution, chart: KubeObject): Promise<ChartJob | undefined> =>
  jobOf(await readJobs(client), chart)

const readRelease = async ({ client }: Execution, chart: KubeObject): Promise<Release | undefined> =>
  (await readReleases(client, [releaseOf(chart)]))[0]

/** Jobs reuse their name, and the status of a HelmChart does not tell which one is current. */
const follows = (job: ChartJob | undefined, former: ChartJob | undefined): job is ChartJob =>
  job !== undefined && !job.object.metadata.deletionTimestamp && uidOf(job.object) !== uidOf(former?.object)

/** k3s creates the Job again, after its pod has ended. */
async function deleteJob({ client }: Execution, job: ChartJob | undefined): Promise<void> {
  const words = ['delete', '-f', '-', '--cascade=foreground', '--wait=false', '--ignore-not-found']
  if (job) await mustKubectl(client, words, [referenceTo(job.object)])
}

/**
 * Waits for a running Job. The pod of a replaced Job may run beside the new one, and with `reinstall`, it then uninstalls the
 * release that it finds pending.
 */
async function settledJob(execution: Execution, chart: KubeObject): Promise<ChartJob | undefined> {
  const { timeout, wait_timeout: limit } = execution.request
  const lastRetry = Date.now() + timeout * 1000
  const isSettled = (job: ChartJob | undefined): boolean =>
    !job ||
    job.hasSucceeded ||
    job.obstacle !== undefined ||
    (job.failures > 0 && (job.policy !== 'reinstall' || Date.now() > lastRetry))
  return until(execution, limit, () => readJob(execution, chart), isSettled)
}

/** Returns the Job that follows a write. Not every change of a HelmChart makes k3s replace it. */
async function nextJob(
  execution: Execution,
  chart: KubeObject,
  former: ChartJob | undefined,
): Promise<ChartJob | undefined> {
  const { timeout } = execution.request
  const wait = (seconds: number) =>
    until(
      execution,
      seconds,
      () => readJob(execution, chart),
      (job) => follows(job, former),
    )
  const job = await wait(timeout / 4)
  if (follows(job, former)) return job
  await deleteJob(execution, job)
  return wait(timeout)
}

/** While a cluster starts, the repository may not answer, and Traefik may precede its CRDs. */
const isTransient = (error: string): boolean =>
  /dial tcp|timeout|connection re|currently unable|cluster unreachable|Required CRDs are missing/.test(error)

/** Returns the outcome of a Job, or undefined while it may still succeed. */
async function outcomeOf(
  execution: Execution,
  chart: KubeObject,
  job: ChartJob,
  revision: number,
): Promise<Outcome | undefined> {
  if (!job.hasSucceeded && job.failures < (job.policy === 'reinstall' ? 2 : 1)) return undefined
  const release = await readRelease(execution, chart)
  // A Job also succeeds after some failures, and without running Helm.
  if (release?.status === 'failed') return { state: 'failed', cause: release.description }
  if (job.hasSucceeded) {
    const isNew =
      !release ||
      (release.status === 'deployed' && (release.revision > revision || job.policy === 'reinstall'))
    return isNew ? { state: 'installed' } : undefined
  }
  const error = await jobError(execution.client, job)
  if ((error === undefined || isTransient(error)) && job.failures < toleratedFailures) return undefined
  return { state: 'failed', cause: error ?? logAdvice(chart) }
}

async function awaitOutcome(
  execution: Execution,
  chart: KubeObject,
  former: ChartJob | undefined,
  revision: number,
): Promise<Outcome> {
  const { wait_timeout: limit } = execution.request
  let [stalls, failures] = [0, 0]
  const read = async (): Promise<Outcome | undefined> => {
    const job = await readJob(execution, chart)
    if (!follows(job, former)) return undefined
    failures = job.failures
    stalls = job.obstacle && !execution.mayAddNetwork ? stalls + 1 : 0
    return stalls > 5
      ? { state: 'pending', cause: job.obstacle! }
      : outcomeOf(execution, chart, job, revision)
  }
  const outcome = await until(execution, limit, read, (found) => found !== undefined)
  return (
    outcome ?? {
      state: failures > 0 ? 'failed' : 'pending',
      cause: `Helm has not succeeded in ${limit} s; ${logAdvice(chart)}`,
    }
  )
}

/** Waits for a packaged chart. Its failure is a warning, so that the operation on the nodes continues. */
async function awaitStart(execution: Execution, chart: KubeObject): Promise<Outcome> {
  const job = await until(execution, execution.request.timeout / 3, () => readJob(execution, chart), Boolean)
  if (!job) return { state: 'pending', cause: 'k3s has started no Job for it' }
  const outcome = await awaitOutcome(execution, chart, undefined, 0)
  return outcome.state === 'failed' ? { ...outcome, state: 'pending' } : outcome
}

/** Makes k3s run Helm for a HelmChart, and waits for the result. */
export async function runController(
  execution: Execution,
  { chart, writes, state }: ChartStep,
): Promise<Outcome> {
  const { client, cluster } = execution
  if (state === 'pending') return awaitOutcome(execution, chart, undefined, 0)
  if (state === 'starting') return awaitStart(execution, chart)
  const former = await settledJob(execution, chart)
  await applyWrites(execution, writes)
  // A file `.skip` keeps k3s from adding a packaged chart.
  if (!former && !(await getObjects(client, [chart]))[0]) return { state: 'installed' }
  const job = writes.length > 0 ? await nextJob(execution, chart, former) : former
  const before = cluster.releaseOf(chart)
  const revision = before?.status === 'deployed' ? before.revision : 0
  // With `abort`, the Job refuses a failed release even with new values. Without the failed revisions, Helm upgrades the deployed one.
  const { failures = [] } = (job?.policy === 'abort' && (await readRelease(execution, chart))) || {}
  if (failures.length === 0 && writes.length > 0) return awaitOutcome(execution, chart, former, revision)
  if (failures.length > 0) await mustKubectl(client, ['delete', '-f', '-', '--ignore-not-found'], failures)
  await deleteJob(execution, job)
  return awaitOutcome(execution, chart, job, revision)
}
