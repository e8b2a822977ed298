import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Query } from '../../modules/kit/batched-query.js'
import { type ApplyHost, type Completed, HostError, ModuleFailure } from '../../modules/kit/module.js'
import type { Become, Connection, Outcome, RunOptions, Script } from '../../transport/transport.js'
import type { QueryHost } from './batched-queries.js'
import { createLineBuffer } from './line-buffer.js'

/** Options for running a task's scripts on a host. */
export interface RemoteOptions {
  readonly name: string
  readonly user: string
  readonly become?: Become | undefined
  /** The delegating host, if the task was delegated and may overlap with the tasks of other hosts. */
  readonly taskOf?: string | undefined
  readonly environment: Readonly<Record<string, string>>
  /** The working directory of the scripts. Defaults to the connection's initial directory. */
  readonly directory?: string | undefined
  /** The total timeout for all scripts and uploads. If a module sets its own timeout, the shorter one applies. */
  readonly timeoutMs?: number | undefined
  readonly signal: AbortSignal
  /** When aborted, scripts stop waiting for a host lock held by another run. */
  readonly stop?: AbortSignal | undefined
  /** Whether scripts and uploads change the host and so need the host lock. Queries never take it. */
  readonly exclusive?: boolean
  /** Opens the first connection, or replaces a lost one, within `withinMs`. @throws ConnectError */
  readonly connect: (lost: Connection | undefined, withinMs: number | undefined) => Promise<Connection>
  readonly store?: ApplyHost['store']
  readonly ask: QueryHost
  /** Receives output as it arrives, in whole lines. */
  readonly onOutput?: ((stream: 'stdout' | 'stderr', text: string) => void) | undefined
  readonly onWait?: ((subject: string) => void) | undefined
}

/** The timeout for removing a temporary file. Only an unresponsive host takes this long. */
const cleanUpMs = 5000

/**
 * Creates the host interface that modules use. If `first` is undefined, it connects on the first script.
 * After a lost connection it reconnects and retries once, but only if the script was never sent or is read-only.
 * A script that may have changed the host is never sent twice.
 */
export function createRemote(first: Connection | undefined, options: RemoteOptions): ApplyHost {
  let connection = first
  const { become, taskOf, signal, stop } = options
  const runOptions: RunOptions = { become, taskOf, signal, stop }
  const timeBudget = createTimeBudget(options.timeoutMs)
  const send = (to: Connection, script: Query): Promise<Outcome> =>
    runWithLiveOutput(options.onOutput, runOptions, (live) => options.ask(to, script, live))
  const run = async (script: Query): Promise<Completed> => {
    const prepared = prepare(script, options, timeBudget.ms())
    const open = connection ?? (await options.connect(undefined, prepared.timeoutMs))
    connection = open
    const outcome = await send(open, prepared)
    if (outcome.kind !== 'lost' || (outcome.sent && !script.repeatable))
      return requireExited(timeBudget.spend(outcome, script))
    const next = await options.connect(open, prepared.timeoutMs)
    connection = next
    return requireExited(timeBudget.spend(await send(next, prepared), script))
  }
  const lock = async (open: Connection): Promise<void> => {
    const locked = options.exclusive ? await open.lock?.(runOptions) : undefined
    if (locked) requireExited(locked)
  }
  return {
    name: options.name,
    store: options.store,
    user: options.become?.user ?? options.user,
    run: (script) => run({ ...script, exclusive: options.exclusive ?? false }),
    async query(script) {
      const result = await run({ ...script, repeatable: true })
      if (result.code === 0 && !result.truncated) return result
      // Truncated output would look complete, and the missing entries would be treated as absent.
      if (result.truncated)
        throw new ModuleFailure(
          `the check printed too much (${result.stdout.length} bytes), so the state of the host is unknown`,
        )
      const stderr = result.stderr.toString('utf8').trim()
      throw new ModuleFailure(stderr || `checking the state failed with exit code ${result.code}`, {
        rc: result.code,
        stderr,
      })
    },
    isInterrupted: () => stop?.aborted ?? false,
    waitsFor: (subject) => options.onWait?.(subject),
    async cleanUp(script) {
      // Ignore the task's timeout and interrupts, or the temporary files would never be removed.
      const cleanupScript = { ...script, environment: options.environment, timeoutMs: cleanUpMs }
      const done = connection?.run(cleanupScript, { become: options.become }).catch(() => undefined)
      await Promise.race([done, sleep(cleanUpMs, undefined, { ref: false })])
    },
    async stream(script, pipes) {
      if (!connection || connection.isOpen === false)
        connection = await options.connect(connection, undefined)
      await lock(connection)
      return requireExited(await connection.stream!(prepare(script, options, undefined), pipes, runOptions))
    },
    async upload(content: Readable | Buffer, path: string) {
      const remainingMs = timeBudget.ms()
      connection ??= await options.connect(undefined, remainingMs)
      // Lock first, or another run could remove the upload as a stale file. The wait does not count toward the timeout.
      await lock(connection)
      const limit = remainingMs === undefined ? undefined : AbortSignal.timeout(Math.ceil(remainingMs))
      const signal = limit ? AbortSignal.any([options.signal, limit]) : options.signal
      const started = performance.now()
      const outcome = await connection.upload(content, path, { ...runOptions, signal })
      timeBudget.took(performance.now() - started)
      if (outcome.kind === 'aborted' && limit?.aborted && !options.signal.aborted)
        throw timeoutError(options.timeoutMs!)
      const result = requireExited(outcome)
      if (result.code === 0) return
      const stderr = result.stderr.toString('utf8').trim()
      throw new ModuleFailure(`cannot write ${path}: ${stderr || `exit code ${result.code}`}`, {
        rc: result.code,
        stderr,
      })
    },
  }
}

/**
 * Tracks the remaining timeout of a task. Only the run time of its scripts counts, not the time they spend queued,
 * because the probes of a loop are sent in advance.
 */
function createTimeBudget(limitMs: number | undefined) {
  let spent = 0
  return {
    /** Returns the remaining time. @throws HostError if the timeout is used up */
    ms(): number | undefined {
      if (limitMs === undefined) return undefined
      if (spent >= limitMs) throw timeoutError(limitMs)
      return limitMs - spent
    },
    took(remainingMs: number): void {
      spent += remainingMs
    },
    /** Deducts a script's run time. If the task's timeout stopped the script, the outcome reports that full timeout. */
    spend(outcome: Outcome, script: Script): Outcome {
      if (outcome.kind === 'exited') spent += outcome.ranMs ?? 0
      if (outcome.kind !== 'timedOut' || limitMs === undefined) return outcome
      return script.timeoutMs === outcome.afterMs ? outcome : { ...outcome, afterMs: limitMs }
    },
  }
}

function timeoutError(afterMs: number): HostError {
  return new HostError('timedOut', `timed out after ${afterMs / 1000} s`)
}

/** Runs a script and streams its output line by line. An unterminated last line is flushed at the end. */
async function runWithLiveOutput(
  onOutput: RemoteOptions['onOutput'],
  options: RunOptions,
  run: (options: RunOptions) => Promise<Outcome>,
): Promise<Outcome> {
  if (!onOutput) return run(options)
  const lines = {
    stdout: createLineBuffer((text) => onOutput('stdout', text)),
    stderr: createLineBuffer((text) => onOutput('stderr', text)),
  }
  const outcome = await run({ ...options, onOutput: (stream, chunk) => lines[stream].push(chunk) })
  for (const stream of Object.values(lines)) stream.end()
  return outcome
}

function prepare(script: Query, options: RemoteOptions, remainingMs: number | undefined): Query {
  return {
    ...script,
    environment: { ...options.environment, ...script.environment },
    directory: options.directory,
    timeoutMs: shorter(script.timeoutMs, remainingMs),
  }
}

function shorter(a: number | undefined, b: number | undefined): number | undefined {
  return a !== undefined && b !== undefined ? Math.min(a, b) : (a ?? b)
}

/** @throws HostError if the script ended without an exit code */
function requireExited(outcome: Outcome): Completed {
  switch (outcome.kind) {
    case 'exited':
      return outcome
    case 'signalled':
      throw new HostError('signalled', `killed by ${outcome.signal}`)
    case 'timedOut':
      throw timeoutError(outcome.afterMs)
    case 'aborted':
      throw new HostError('aborted', 'interrupted')
    case 'lost':
      throw new HostError(
        'lost',
        outcome.sent
          ? `the connection was lost while a command ran; whether it finished is unknown (${outcome.reason})`
          : `the connection was lost (${outcome.reason})`,
      )
  }
}
