import { setTimeout as delay } from 'node:timers/promises'
import type { Scope } from '../../expression/compiled.js'
import * as jobs from '../../modules/commands/async/job.js'
import { type ApplyHost, type Completed, HostError, ModuleFailure } from '../../modules/kit/module.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import type { Task } from '../../playbook/plays.js'
import { ConnectError, type Script } from '../../transport/transport.js'
import type { Applier } from './applier.js'
import type { EffectiveKeywords } from './keywords.js'
import type { Planned } from './module.js'

/** The `async` and `poll` settings of a task whose script runs as a background job on the host. */
export interface Background {
  /** The job's time limit, in whole seconds. */
  readonly limit: number
  /** The polling interval in seconds. With 0, the task does not wait for the job. */
  readonly poll: number
}

/** Ansible's default for `poll`. */
const defaultPoll = 15
/** The first polling interval in seconds. It doubles up to `poll`, so that short jobs return quickly. */
const firstPause = 0.1
/** Extra seconds after the time limit, for the job to exit (TERM, then KILL) and for reconnecting to the host. */
const graceSeconds = 15

/** Evaluates `async` and `poll`. Returns undefined without `async`, or if the module cannot run in the background. */
export function backgroundOf(task: Task, scope: Scope): Background | undefined {
  const { action } = task
  if (action.kind !== 'module' || !action.module.canDetach) return undefined
  const limit = keywordValue('async', task.async, scope) ?? 0
  const poll = keywordValue('poll', task.poll, scope) ?? defaultPoll
  return limit > 0 ? { limit: Math.ceil(limit), poll } : undefined
}

/** Treats `async` as a `timeout` for a module that cannot run in the background. */
export function withAsyncLimit(effective: EffectiveKeywords, task: Task, scope: Scope): EffectiveKeywords {
  const isWaitedFor = task.async && task.action.kind === 'module' && !task.action.module.canDetach
  const limitMs = isWaitedFor ? 1000 * (keywordValue('async', task.async, scope) ?? 0) : 0
  return limitMs > 0
    ? { ...effective, timeoutMs: Math.min(limitMs, effective.timeoutMs ?? limitMs) }
    : effective
}

/** Wraps an applier to run its script as a background job. Waits for the job to finish, unless `poll` is 0. */
export function inBackground(
  apply: Applier,
  background: Background,
  { fields }: Planned,
  kill: AbortSignal,
): Applier {
  const note = { fields: 'cmd' in fields ? { cmd: fields.cmd } : {}, limit: background.limit }
  return async (module, host, args, change) => {
    const job = { id: jobs.newJobId(), note, ...background }
    const run = background.poll > 0 ? pollingRunner(host, job, kill) : detachedRunner(host, job)
    try {
      return await apply(module, { ...host, run }, args, change)
    } catch (error) {
      if (error instanceof LeftRunning) return error.fields
      throw error
    }
  }
}

interface Job extends Background {
  readonly id: string
  readonly note: jobs.JobMetadata
}

/** Thrown to leave the module's `apply` once a `poll: 0` job has started. */
class LeftRunning extends Error {
  constructor(readonly fields: Readonly<Record<string, unknown>>) {
    super('left running')
  }
}

function detachedRunner(host: ApplyHost, { id, note }: Job): ApplyHost['run'] {
  return async (script) => {
    throw new LeftRunning(jobs.jobFields(id, await start(host, { id, note }, script)))
  }
}

/** Runs a script as a job and polls until it finishes. Reconnects if the connection is lost. */
function pollingRunner(host: ApplyHost, job: Job, kill: AbortSignal): ApplyHost['run'] {
  return async (script) => {
    const until = Date.now() + 1000 * (job.limit + graceSeconds)
    let report = await start(host, job, script)
    for (let pause = firstPause; report.state === 'running'; pause *= 2) {
      await sleep(Math.min(pause, job.poll), job.id, kill)
      report = await pollJob(host, job.id, until, report)
    }
    const ended = jobOutput(report, job)
    await jobs.removeJob(host, job.id)
    return ended
  }
}

/** Starts a job. If the connection is lost meanwhile, queries the host to find out whether the job started. */
async function start(
  host: ApplyHost,
  job: Pick<Job, 'id' | 'note'>,
  script: Script,
): Promise<jobs.JobReport> {
  try {
    const folder = await jobs.startJob(host, job.id, script, job.note)
    return { state: 'running', folder, note: job.note }
  } catch (error) {
    if (!isConnectionLost(error)) throw error
    const report = await jobs.queryJob(host, job.id)
    if (report.state === 'absent') throw error
    return report
  }
}

/** Polls a job. If the host is unreachable and the deadline has not passed, returns the previous report. */
async function pollJob(
  host: ApplyHost,
  id: string,
  until: number,
  before: jobs.JobReport,
): Promise<jobs.JobReport> {
  try {
    const report = await jobs.queryJob(host, id)
    if (report.state !== 'running' || Date.now() < until) return report
  } catch (error) {
    if (!isConnectionLost(error) || Date.now() >= until) throw error
    return before
  }
  throw new ModuleFailure(`job ${id} still runs after its time limit`, { ansible_job_id: id })
}

/** Returns the output of a finished job. @throws ModuleFailure if the job hit its time limit or disappeared */
function jobOutput(report: jobs.JobReport, job: Job): Completed {
  if (report.state === 'finished' && !report.expired) return report.completed
  jobs.jobFields(job.id, report)
  throw new ModuleFailure(`job ${job.id} did not end by itself`)
}

function isConnectionLost(error: unknown): boolean {
  return error instanceof ConnectError || (error instanceof HostError && error.kind === 'lost')
}

async function sleep(seconds: number, id: string, signal: AbortSignal): Promise<void> {
  await delay(seconds * 1000, undefined, { signal }).catch(() => {
    throw new HostError('aborted', `interrupted; job ${id} continues on the host until its time limit`)
  })
}
