import { randomBytes } from 'node:crypto'
import { renderScript } from '../../../transport/session/script.js'
import type { Script } from '../../../transport/transport.js'
import { type Completed, ModuleFailure, type ProbeHost, type ResultFields } from '../../kit/module.js'
import { mustRun, outputFields, timing } from '../../kit/outcome.js'
import { cleanupScript, startScript, statusScript, supervisorScript } from './scripts.js'

/** Task data stored with the job on the host: result fields and the time limit. */
export interface JobMetadata {
  readonly fields: ResultFields
  /** The time limit in whole seconds. */
  readonly limit: number
}

/** The status of a job. `lost` means that it was killed externally or the host rebooted. */
export type JobReport =
  | { readonly state: 'absent' }
  | { readonly state: 'running' | 'lost'; readonly folder: string; readonly note: JobMetadata }
  | {
      readonly state: 'finished'
      readonly folder: string
      readonly note: JobMetadata
      readonly startMs: number
      readonly endMs: number
      /** Whether the job was killed at its time limit. */
      readonly expired: boolean
      readonly completed: Completed
    }

export const jobIdRule = /^[A-Za-z0-9][A-Za-z0-9_.-]*$/

export function newJobId(): string {
  return `j${randomBytes(8).toString('hex')}`
}

/**
 * Starts a script as a detached job and returns the job's directory on the host.
 * @throws ModuleFailure, HostError
 */
export async function startJob(
  host: ProbeHost,
  job: string,
  script: Script,
  metadata: JobMetadata,
): Promise<string> {
  const values = {
    job,
    program: renderScript(script),
    keeper: renderScript(supervisorScript({ job, limit: String(metadata.limit) })),
    about: JSON.stringify(metadata),
  }
  const stdin = script.stdin === undefined ? {} : { stdin: script.stdin }
  const { stdout } = await mustRun(host, startScript(values, stdin), 'start the job')
  return stdout.toString('utf8').trim()
}

/** @throws ModuleFailure, HostError, ConnectError */
export async function queryJob(host: ProbeHost, job: string): Promise<JobReport> {
  return readJob(await host.query(statusScript({ job })))
}

/** @throws ModuleFailure, HostError */
export async function removeJob(host: ProbeHost, job: string): Promise<void> {
  await mustRun(host, cleanupScript({ job }), `remove the files of the job ${job}`)
}

/** Parses the output of the status script. @throws ModuleFailure if the output is malformed */
export function readJob(completed: Completed): JobReport {
  const end = completed.stdout.indexOf('\n\n')
  const head = completed.stdout.subarray(0, end < 0 ? undefined : end).toString('utf8')
  const lines = new Map(head.split('\n').map((line) => [line.split(' ', 1)[0]!, line.replace(/^\S* ?/, '')]))
  const state = lines.get('state')
  if (state === 'absent') return { state }
  const folder = lines.get('folder') ?? ''
  const metadata = parseMetadata(lines.get('about') ?? '')
  if (state === 'running' || state === 'lost') return { state, folder, note: metadata }
  const code = Number(lines.get('code'))
  if (state !== 'finished' || !Number.isInteger(code))
    throw new ModuleFailure(`the directory ${folder} of the job is damaged`)
  return {
    state,
    folder,
    note: metadata,
    startMs: 1000 * Number(lines.get('started')),
    endMs: 1000 * Number(lines.get('ended')),
    expired: lines.has('expired'),
    completed: { ...completed, code, stdout: completed.stdout.subarray(end + 2) },
  }
}

function parseMetadata(text: string): JobMetadata {
  try {
    const { fields, limit } = JSON.parse(text) as JobMetadata
    return { fields: { ...fields }, limit: Number(limit) }
  } catch {
    throw new ModuleFailure('the record of the job cannot be read')
  }
}

/** Returns the error message for a job that timed out. */
function expiredMessage(job: string, { limit }: JobMetadata): string {
  return `the job ${job} ran longer than its limit (async: ${limit} s) and was stopped`
}

/** Returns the Ansible-compatible result fields of a job. @throws ModuleFailure if the job failed or does not exist */
export function jobFields(job: string, report: JobReport): ResultFields {
  const commonFields = { ansible_job_id: job, started: true }
  if (report.state === 'absent')
    throw new ModuleFailure(
      `could not find the job ${job}`,
      { ...commonFields, finished: true },
      'jobs are stored in the home directory of the user who started them: use the same become_user',
    )
  const base = { ...commonFields, results_file: report.folder, ...report.note.fields }
  if (report.state !== 'finished') {
    if (report.state === 'running') return { ...base, finished: false, stdout: '', stderr: '' }
    throw new ModuleFailure(`the job ${job} is gone: it was stopped, or the host was rebooted`, {
      ...base,
      finished: true,
    })
  }
  const { completed, startMs, endMs, expired, note } = report
  const fields = { ...base, finished: true, ...outputFields(completed), ...timing(startMs, endMs) }
  if (expired) throw new ModuleFailure(expiredMessage(job, note), fields)
  if (completed.code !== 0) throw new ModuleFailure('non-zero return code', fields)
  return fields
}
