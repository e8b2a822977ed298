import type { Outcome, RunOptions, Script } from '../transport.js'
import { OutputBuffer, output } from './output-buffer.js'

/** The result of a script in a session. `notStarted` means that it definitely did not run and is safe to retry. */
export type SessionOutcome = Outcome | { readonly kind: 'notStarted' }

/** The state of one script in a session. */
export interface Job {
  readonly script: Script
  readonly onOutput: RunOptions['onOutput']
  readonly stdout: OutputBuffer
  readonly stderr: OutputBuffer
  readonly settle: (outcome: SessionOutcome) => void
  readonly fail: (error: Error) => void
  sequence: number
  /** `queued`: not sent yet. `written`: sent to the shell. `begun`: its begin marker was received. */
  state: 'queued' | 'written' | 'begun'
  /** The start time, from performance.now(). */
  begunAt: number
  /** The subshell's pid on the host, or 0 if the host has no /proc. */
  pid: number
  code: number | undefined
  stderrEnded: boolean
  /** Whether the stop signal has fired. A stopped job does not wait for the lock. */
  stopped: boolean
  /** The reason why the job is being killed. */
  killReason: 'timedOut' | 'aborted' | undefined
  timer: NodeJS.Timeout | undefined
}

export function newJob(
  script: Script,
  onOutput: RunOptions['onOutput'],
  limit: number,
  settle: Job['settle'],
  fail: Job['fail'],
): Job {
  return {
    script,
    onOutput,
    stdout: new OutputBuffer(limit),
    stderr: new OutputBuffer(limit),
    settle,
    fail,
    sequence: 0,
    state: 'queued',
    begunAt: 0,
    pid: 0,
    code: undefined,
    stderrEnded: false,
    stopped: false,
    killReason: undefined,
    timer: undefined,
  }
}

/** Returns the outcome of a killed job, or undefined if the job was not killed. */
export function killedOutcome(job: Job): Outcome | undefined {
  if (job.killReason === 'aborted') return { kind: 'aborted' }
  if (job.killReason === 'timedOut')
    return { kind: 'timedOut', afterMs: job.script.timeoutMs ?? 0, ...output(job.stdout, job.stderr) }
  return undefined
}
