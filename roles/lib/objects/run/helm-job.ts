import type { KubeObject } from '../../kubernetes/manifest.js'
import { releaseOf, uidOf } from '../kinds.js'
import { type ChartJob, jobOf, readJobs } from '../state/jobs.js'
import { isPending, type Release, readReleases } from '../state/releases.js'
import { type Execution, isInterrupted, startDeletion, until } from './objects.js'

export const readJob = async ({ client }: Execution, chart: KubeObject): Promise<ChartJob | undefined> =>
  jobOf(await readJobs(client), chart)

export const readRelease = async ({ client }: Execution, chart: KubeObject): Promise<Release | undefined> =>
  (await readReleases(client, [releaseOf(chart)]))[0]

/** Jobs reuse their name, and the status of a HelmChart does not tell which one is current. */
export const follows = (job: ChartJob | undefined, former: ChartJob | undefined): job is ChartJob =>
  job !== undefined && !job.object.metadata.deletionTimestamp && uidOf(job.object) !== uidOf(former?.object)

const isIdle = (job: ChartJob): boolean =>
  job.hasSucceeded || job.isOverlooked || (!job.isRunning && (job.failures > 0 || job.obstacle !== undefined))

/** Makes k3s create a Job again, unless Helm may be at work in it. Returns whether it did. */
export async function restartJob(execution: Execution, job: ChartJob | undefined): Promise<boolean> {
  if (!job || !isIdle(job) || isInterrupted(execution)) return false
  await startDeletion(execution, job.object, 'Foreground')
  return true
}

export interface Settled {
  readonly job: ChartJob | undefined
  readonly release: Release | undefined
  /** Whether Helm is still at work. */
  readonly isBusy: boolean
}

/**
 * Waits until Helm is not at work, because a write makes k3s replace the Job. The pod of a replaced Job may run beside the new
 * one, and with `reinstall`, it then uninstalls the release that it finds pending.
 */
export async function settle(execution: Execution, chart: KubeObject): Promise<Settled> {
  const { timeout, wait_timeout: limit } = execution.request
  const lastRetry = Date.now() + timeout * 1000
  const read = async (): Promise<Settled & { isReady: boolean }> => {
    const job = await readJob(execution, chart)
    const release = await readRelease(execution, chart)
    // With `retry`, one Job follows the other without a pause.
    const isBetween = job?.policy === 'retry' && release?.status === 'failed'
    const mayReinstall = job?.policy === 'reinstall' && job.failures > 0 && Date.now() < lastRetry
    // The status of a pod lags behind its release.
    const mayHaveStarted = job?.hasSucceeded === false && isPending(release) && Date.now() < lastRetry
    return {
      job,
      release,
      isBusy: !isBetween && job?.isRunning === true,
      isReady: !job || isBetween || (isIdle(job) && !mayReinstall && !mayHaveStarted),
    }
  }
  return until(execution, limit, read, ({ isReady }) => isReady)
}

/** Returns the Job that follows a write. Not every change of a HelmChart makes k3s replace it. */
export async function nextJob(
  execution: Execution,
  chart: KubeObject,
  former: ChartJob | undefined,
): Promise<ChartJob | undefined> {
  const isNew = (job: ChartJob | undefined): boolean =>
    follows(job, former) && (job.configHash === undefined || job.configHash !== former?.configHash)
  return until(execution, execution.request.timeout / 4, () => readJob(execution, chart), isNew)
}
