import { randomBytes } from 'node:crypto'
import { ConnectError, type RunOptions, type Script } from '../transport.js'
import type { Channel, ChannelEnd } from './channel.js'
import { type BodyCache, renderFrame, renderPrelude } from './frame.js'
import { type HostLock, whyUnlocked } from './host-lock.js'
import { type Job, killedOutcome, newJob, type SessionOutcome } from './job.js'
import { lastingSuffix, renderParts } from './leftovers.js'
import type { LockHolder } from './lock-holder.js'
import { type Marker, markerReader } from './markers.js'
import { onAbort } from './on-abort.js'
import { output } from './output-buffer.js'
import { type KillOptions, Reaper } from './reaper.js'
import { endOutcome, isKnown, noShell } from './session-end.js'

export interface SessionOptions extends KillOptions {
  /** Bytes kept of each output stream of a script. */
  readonly outputLimit?: number
  /** What the run holds a host with that it changes; without it nothing is locked. */
  readonly lock?: HostLock | undefined
  /** Removes the parts of uploads that earlier runs could not remove. */
  readonly sweeps?: boolean | undefined
  /** Told why, where that is not possible here. */
  readonly onUnlocked?: ((why: string) => void) | undefined
  /** Told which run holds the lock that this shell waits for. */
  readonly onHeld?: ((holder: LockHolder) => void) | undefined
  /** How long an aborted script may take to end before nobody waits for it any more, in ms. */
  readonly abortGraceMs?: number
  /** How long the shell may take to answer at all, in ms. */
  readonly readyTimeoutMs?: number
  /** Why the shell ended before it answered, from what the login printed. */
  readonly refusal?: (end: ChannelEnd, said: string) => ConnectError
}

const defaultOutputLimit = 10 * 1024 * 1024
/** Frames are written ahead up to this many bytes; the rest waits here, where it can still be withdrawn. */
const writeAheadBytes = 1024 * 1024
const noiseKept = 2048
const closeGraceMs = 1000
/** How many uploads the shell remembers: older ones have long been moved to their places. */
const maxParts = 100

/**
 * A kept /bin/sh: scripts go in as frames, written ahead without waiting, and their output comes back between markers
 * that hold a random nonce. What background processes print between two scripts is dropped; what they print while a
 * later script runs is mixed into its output, so a script that leaves a process behind must redirect it.
 * A script's exit code is reported as `exited`, also above 128; `signalled` means that the kept shell itself died.
 */
export class Session {
  readonly #channel: Channel
  readonly #options: SessionOptions
  readonly #nonce = randomBytes(16).toString('hex')
  readonly #bodies: BodyCache = { names: new Map(), functions: new Set() }
  /** Unfinished, in order: begun or written ones first, then queued ones. */
  #jobs: Job[] = []
  #sequence = 0
  #aheadBytes = 0
  readonly #sizes = new Map<number, number>()
  readonly #parts = new Set<string>()
  #pid = 0
  #readyStreams = 0
  #noise = ''
  #ended = false
  #current: Job | undefined
  #waitsForLock = false
  readonly #reaper: Reaper
  readonly #readyTimer: NodeJS.Timeout
  #tooSlow = false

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
    channel.stdin.write(renderPrelude(this.#nonce, options.sweeps))
    this.#readyTimer = setTimeout(() => {
      this.#tooSlow = true
      channel.close()
    }, options.readyTimeoutMs ?? 30_000)
    void channel.ended.then((end) => this.#onEnd(end))
  }

  /** False once the shell has ended: a new session is needed. */
  get alive(): boolean {
    return !this.#ended
  }

  /** True when no script is on its way through it. */
  get idle(): boolean {
    return !this.#ended && this.#jobs.length === 0
  }

  /**
   * Queue a script. It is written at once, without waiting for those before it.
   * @throws ConnectError 'shell' when the host gave no shell; QuoteError on NUL
   */
  run(script: Script, options: RunOptions = {}): Promise<SessionOutcome> {
    if (this.#ended) return Promise.resolve({ kind: 'notStarted' })
    if (options.signal?.aborted) return Promise.resolve({ kind: 'aborted' })
    return new Promise((resolve, reject) => {
      const { signal, onOutput } = options
      let lastResort: NodeJS.Timeout | undefined
      const done = (): void => {
        clearTimeout(job.timer)
        clearTimeout(lastResort)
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
        // A host that does not answer any more cannot be told to kill anything.
        const graceMs = this.#options.abortGraceMs ?? 7000
        lastResort = setTimeout(() => this.#giveUp(job), graceMs)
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

  /** The shell removes this file when it ends, however that comes about: a lost connection included. */
  removeAtEnd(path: string): void {
    this.#parts.add(path)
    const passing = [...this.#parts].filter((part) => !part.endsWith(lastingSuffix))
    if (passing.length > maxParts) this.#parts.delete(passing[0]!)
    this.#channel.stdin.write(renderParts(this.#parts))
  }

  /** The file is not this run's. */
  keep(path: string): void {
    this.#parts.delete(path)
    this.#channel.stdin.write(renderParts(this.#parts))
  }

  /**
   * End the shell; resolves when it has ended. Scripts that are still unfinished are reported lost. An idle shell ends
   * by itself on the end of its input, which frees its place among the host's sessions at once.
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
      if (this.#aheadBytes >= writeAheadBytes) return
      try {
        const sequence = ++this.#sequence
        const frame = renderFrame(job.script, sequence, this.#bodies, this.#options.lock)
        job.sequence = sequence
        job.state = 'written'
        this.#aheadBytes += frame.length
        this.#sizes.set(sequence, frame.length)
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
      data: (bytes) => (ready ? this.#onData(stream, bytes) : this.#onNoise(bytes)),
      marker: (marker) => {
        if (marker.kind === 'u') this.#options.onUnlocked?.(whyUnlocked(marker.value))
        else if (marker.kind === 'l') this.#onHeld(marker)
        else if (marker.sequence === 0) {
          ready = true
          this.#readyStreams++
          this.#pid = marker.value
          if (this.#readyStreams === 2) clearTimeout(this.#readyTimer)
        } else this.#onMarker(stream, marker)
      },
    })
  }

  #onHeld({ sequence: startedAt, value: pid }: Marker): void {
    this.#waitsForLock = true
    this.#options.onHeld?.({ pid, startedAt })
    for (const job of this.#jobs) if (job.stopped) this.#abort(job)
  }

  #onNoise(bytes: Buffer): void {
    this.#noise = (this.#noise + bytes.toString('latin1')).slice(-noiseKept)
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
    if (job.ending !== undefined) void this.#reaper.killMarked()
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
    this.#aheadBytes -= this.#sizes.get(job.sequence) ?? 0
    this.#sizes.delete(job.sequence)
  }

  #expire(job: Job): void {
    job.ending ??= 'timedOut'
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
    job.ending ??= 'aborted'
    // Aborts come in swarms (one Ctrl-C): look when all of them are marked.
    setImmediate(() => void this.#reaper.killMarked())
  }

  /** A script that is being killed has not ended before its last process has, whatever its subshell's end says. */
  #settle(job: Job, outcome: SessionOutcome): void {
    if (job.ending === undefined) job.settle(outcome)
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
      else if (this.#tooSlow) job.fail(new ConnectError('shell', 'the host started no shell in time'))
      else if (this.#readyStreams < 2 && isKnown(end))
        job.fail((this.#options.refusal ?? noShell)(end, this.#noise))
      else job.settle(endOutcome(job, end))
    }
  }
}
