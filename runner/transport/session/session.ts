import { randomBytes } from 'node:crypto'
import { ConnectError, type RunOptions, type Script } from '../transport.js'
import type { Channel, ChannelEnd } from './channel.js'
import { type BodyCache, renderFrame, renderPrelude } from './frame.js'
import { type HostLock, lockUnavailableReason } from './host-lock.js'
import { type Job, killedOutcome, newJob, type SessionOutcome } from './job.js'
import { persistentSuffix, renderCleanupList } from './leftovers.js'
import type { LockHolder } from './lock-holder.js'
import { type Marker, markerReader } from './markers.js'
import { onAbort } from './on-abort.js'
import { output } from './output-buffer.js'
import { type KillOptions, Reaper } from './reaper.js'
import { endOutcome, hasExitStatus, noShellError } from './session-end.js'

export interface SessionOptions extends KillOptions {
  /** The maximum number of bytes to keep of each output stream of a script. */
  readonly outputLimit?: number
  /** The lock that the run acquires before changing the host. If absent, the host is not locked. */
  readonly lock?: HostLock | undefined
  /** Whether to remove partial uploads left by earlier runs. */
  readonly removeStaleUploads?: boolean | undefined
  /** Called with the reason if the shell cannot use locking. */
  readonly onLockUnavailable?: ((reason: string) => void) | undefined
  /** Called with the current holder when the shell starts waiting for the lock. */
  readonly onLockWait?: ((holder: LockHolder) => void) | undefined
  /** How long to wait for an aborted script to exit, in ms. */
  readonly abortGraceMs?: number
  /** How long to wait for the shell to become ready, in ms. */
  readonly readyTimeoutMs?: number
  /** Builds the error for a shell that exited before it was ready, from the output of the login. */
  readonly refusal?: (end: ChannelEnd, loginOutput: string) => ConnectError
}

const defaultOutputLimit = 10 * 1024 * 1024
/** The maximum number of bytes of pipelined frames. Further scripts stay queued, where they can still be cancelled. */
const writeAheadBytes = 1024 * 1024
const maxLoginOutputLength = 2048
const closeGraceMs = 1000
/** The number of uploads that the shell tracks. Older ones have already been moved to their destinations. */
const maxTrackedUploads = 100

/**
 * A persistent /bin/sh. Scripts are sent as pipelined frames, and their output returns between markers that contain a
 * random nonce. Output of background processes is dropped between scripts, but is mixed into that of a running script, so
 * a script must redirect the output of any process that it leaves running.
 * Every exit code of a script is reported as `exited`, even above 128. `signalled` means that the shell itself was killed.
 */
export class Session {
  readonly #channel: Channel
  readonly #options: SessionOptions
  readonly #nonce = randomBytes(16).toString('hex')
  readonly #bodies: BodyCache = { names: new Map(), functions: new Set() }
  /** The unfinished jobs in order: begun or written jobs first, then queued ones. */
  #jobs: Job[] = []
  #sequence = 0
  #pipelinedBytes = 0
  readonly #frameSizes = new Map<number, number>()
  readonly #partialUploads = new Set<string>()
  #pid = 0
  #readyStreams = 0
  #loginOutput = ''
  #ended = false
  #current: Job | undefined
  #waitsForLock = false
  readonly #reaper: Reaper
  readonly #readyTimer: NodeJS.Timeout
  #startupTimedOut = false

  constructor(channel: Channel, options: SessionOptions) {
    this.#channel = channel
    this.#options = options
    this.#reaper = new Reaper(channel, options, {
      jobs: () => this.#jobs,
      pid: () => this.#pid,
      ended: () => this.#ended,
    })
    channel.stdin.on('error', () => {})
    channel.stdout.on('data', this.#reader('stdout'))
    channel.stderr.on('data', this.#reader('stderr'))
    channel.stdout.resume()
    channel.stderr.resume()
    channel.stdin.write(renderPrelude(this.#nonce, options.removeStaleUploads))
    this.#readyTimer = setTimeout(() => {
      this.#startupTimedOut = true
      channel.close()
    }, options.readyTimeoutMs ?? 30_000)
    void channel.ended.then((end) => this.#onEnd(end))
  }

  /** False once the shell has exited. */
  get alive(): boolean {
    return !this.#ended
  }

  /** True if the shell is alive and has no unfinished scripts. */
  get idle(): boolean {
    return !this.#ended && this.#jobs.length === 0
  }

  /**
   * Queues a script. It is sent without waiting for earlier scripts to finish.
   * @throws ConnectError 'shell' if the host did not start a shell; QuoteError on NUL
   */
  run(script: Script, options: RunOptions = {}): Promise<SessionOutcome> {
    if (this.#ended) return Promise.resolve({ kind: 'notStarted' })
    if (options.signal?.aborted) return Promise.resolve({ kind: 'aborted' })
    return new Promise((resolve, reject) => {
      const { signal, onOutput } = options
      let graceTimer: NodeJS.Timeout | undefined
      const done = (): void => {
        clearTimeout(job.timer)
        clearTimeout(graceTimer)
        unwatch?.()
        unwatchStop?.()
      }
      const job = newJob(
        script,
        onOutput,
        this.#options.outputLimit ?? defaultOutputLimit,
        (outcome) => {
          done()
          resolve(outcome)
        },
        (error) => {
          done()
          reject(error)
        },
      )
      const abort = (): void => {
        this.#abort(job)
        // Give up after a grace period, because an unresponsive host cannot kill the script.
        const graceMs = this.#options.abortGraceMs ?? 7000
        graceTimer = setTimeout(() => this.#giveUp(job), graceMs)
      }
      const unwatch = signal && onAbort(signal, abort)
      const stop = (): void => {
        job.stopped = true
        if (this.#waitsForLock) abort()
      }
      const unwatchStop = options.stop && onAbort(options.stop, stop)
      this.#jobs.push(job)
      this.#pump()
    })
  }

  /** Registers a file for removal when the shell exits for any reason, including a lost connection. */
  removeOnExit(path: string): void {
    this.#partialUploads.add(path)
    const transient = [...this.#partialUploads].filter((part) => !part.endsWith(persistentSuffix))
    if (transient.length > maxTrackedUploads) this.#partialUploads.delete(transient[0]!)
    this.#channel.stdin.write(renderCleanupList(this.#partialUploads))
  }

  /** Cancels `removeOnExit` for a file that this run did not create. */
  cancelRemoval(path: string): void {
    this.#partialUploads.delete(path)
    this.#channel.stdin.write(renderCleanupList(this.#partialUploads))
  }

  /**
   * Closes the shell and resolves when it has exited. Unfinished scripts are reported as lost. An idle shell exits by itself
   * on EOF, which frees its sshd session slot immediately.
   */
  async close(): Promise<void> {
    if (this.#ended) return
    const grace = this.idle ? closeGraceMs : 0
    this.#channel.stdin.end()
    const timer = setTimeout(() => this.#channel.close(), grace)
    await this.#channel.ended
    clearTimeout(timer)
  }

  #pump(): void {
    for (const job of [...this.#jobs]) {
      if (job.state !== 'queued') continue
      if (this.#pipelinedBytes >= writeAheadBytes) return
      try {
        const sequence = ++this.#sequence
        const frame = renderFrame(job.script, sequence, this.#bodies, this.#options.lock)
        job.sequence = sequence
        job.state = 'written'
        this.#pipelinedBytes += frame.length
        this.#frameSizes.set(sequence, frame.length)
        this.#channel.stdin.write(frame)
      } catch (error) {
        this.#drop(job)
        job.fail(error as Error)
      }
    }
  }

  #reader(stream: 'stdout' | 'stderr'): (chunk: Buffer) => void {
    let ready = false
    return markerReader(this.#nonce, {
      data: (bytes) => (ready ? this.#onData(stream, bytes) : this.#onLoginOutput(bytes)),
      marker: (marker) => {
        if (marker.kind === 'u') this.#options.onLockUnavailable?.(lockUnavailableReason(marker.value))
        else if (marker.kind === 'l') this.#onLockWait(marker)
        else if (marker.sequence === 0) {
          ready = true
          this.#readyStreams++
          this.#pid = marker.value
          if (this.#readyStreams === 2) clearTimeout(this.#readyTimer)
        } else this.#onMarker(stream, marker)
      },
    })
  }

  #onLockWait({ sequence: startedAt, value: pid }: Marker): void {
    this.#waitsForLock = true
    this.#options.onLockWait?.({ pid, startedAt })
    for (const job of this.#jobs) if (job.stopped) this.#abort(job)
  }

  #onLoginOutput(bytes: Buffer): void {
    this.#loginOutput = (this.#loginOutput + bytes.toString('latin1')).slice(-maxLoginOutputLength)
  }

  #onData(stream: 'stdout' | 'stderr', bytes: Buffer): void {
    const job = stream === 'stdout' ? this.#current : this.#jobs.find((each) => !each.stderrEnded)
    if (!job || job.state === 'queued') return
    job[stream].add(bytes)
    job.onOutput?.(stream, bytes)
  }

  #onMarker(stream: 'stdout' | 'stderr', marker: Marker): void {
    const job = this.#jobs.find((each) => each.sequence === marker.sequence)
    if (!job) return
    if (marker.kind === 'b') this.#onBegin(job, marker.value)
    else if (stream === 'stderr') job.stderrEnded = true
    else {
      this.#current = undefined
      job.code = marker.value
    }
    if (job.stderrEnded && job.code !== undefined) this.#finish(job, job.code)
  }

  #onBegin(job: Job, pid: number): void {
    this.#waitsForLock = false
    job.state = 'begun'
    job.begunAt = performance.now()
    job.pid = pid
    this.#current = job
    const { timeoutMs } = job.script
    if (job.killReason !== undefined) void this.#reaper.killMarked()
    else if (timeoutMs !== undefined) job.timer = setTimeout(() => this.#expire(job), timeoutMs)
  }

  #finish(job: Job, code: number): void {
    this.#drop(job)
    const ranMs = performance.now() - job.begunAt
    const printed = output(job.stdout, job.stderr)
    this.#settle(job, killedOutcome(job) ?? { kind: 'exited', code, ranMs, ...printed })
    this.#pump()
  }

  #drop(job: Job): void {
    this.#jobs = this.#jobs.filter((each) => each !== job)
    this.#pipelinedBytes -= this.#frameSizes.get(job.sequence) ?? 0
    this.#frameSizes.delete(job.sequence)
  }

  #expire(job: Job): void {
    job.killReason ??= 'timedOut'
    void this.#reaper.killJob(job)
  }

  #giveUp(job: Job): void {
    job.settle({ kind: 'aborted' })
    this.#channel.close()
    this.#onEnd({ code: null, signal: null })
  }

  #abort(job: Job): void {
    if (job.state === 'queued') {
      this.#drop(job)
      job.settle({ kind: 'aborted' })
      return
    }
    job.killReason ??= 'aborted'
    // One Ctrl-C aborts many jobs, so defer the kill until all of them are marked.
    setImmediate(() => void this.#reaper.killMarked())
  }

  /** Settles a job. For a killed job, waits until all its processes have exited, not just its subshell. */
  #settle(job: Job, outcome: SessionOutcome): void {
    if (job.killReason === undefined) job.settle(outcome)
    else void this.#reaper.done.then(() => job.settle(outcome))
  }

  #onEnd(end: ChannelEnd): void {
    this.#ended = true
    clearTimeout(this.#readyTimer)
    const jobs = this.#jobs
    this.#jobs = []
    for (const job of jobs) {
      const outcome = killedOutcome(job)
      if (outcome) this.#settle(job, outcome)
      else if (this.#startupTimedOut) job.fail(new ConnectError('shell', 'the host started no shell in time'))
      else if (this.#readyStreams < 2 && hasExitStatus(end))
        job.fail((this.#options.refusal ?? noShellError)(end, this.#loginOutput))
      else job.settle(endOutcome(job, end))
    }
  }
}
