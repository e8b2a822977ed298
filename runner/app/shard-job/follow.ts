import { addAbortListener } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { RunEvent } from '../../events.js'
import { stopJob } from './job.js'
import { type Kubectl, KubectlError } from './kubectl.js'
import { mainContainer, runLabel } from './manifests.js'
import { type Pod, type PodState, shardOfPod, startTimeoutMs, stateOf, waitingState } from './pod-state.js'
import { isPacket, openPacket } from './wire.js'

/** Receives the events of the shards. Each shard ends with a `run_finished` event or a call to `markLost`. */
export interface ShardListener {
  handle(shard: number, events: readonly RunEvent[]): void
  lose(shard: number, reason: string): void
  warn(text: string): void
}

export interface FollowOptions {
  readonly kubectl: Kubectl
  readonly job: string
  readonly key: string
  readonly listener: ShardListener
  /** `stop` is aborted by the first Ctrl-C, and `abort` by the second. */
  readonly stop: AbortSignal
  readonly abort: AbortSignal
}

const pollMs = 1000
/** How long to wait for pods after the second Ctrl-C. It must be below the 12 s after which the process exits. */
const abortMs = 8000

/** Reads the logs of the pods until each shard has ended or is lost. */
export async function followJob(options: FollowOptions, shards: readonly number[]): Promise<void> {
  const { kubectl, job, listener } = options
  let activeFollowers = shards.map((shard) => new ShardFollower(shard, options))
  addAbortListener(options.stop, () =>
    stopJob(kubectl, job).catch(({ message }: Error) =>
      listener.warn(`the Job cannot be stopped: ${message}`),
    ),
  )
  addAbortListener(options.abort, () => {
    for (const follower of activeFollowers) follower.abort()
  })
  let lastResponseAt = performance.now()
  const started = lastResponseAt
  while (activeFollowers.length > 0) {
    try {
      const pods = await list<Pod>(kubectl, 'pods', `--selector=${runLabel}=${job}`)
      lastResponseAt = performance.now()
      const byShard = new Map(pods.map((pod) => [shardOfPod(pod), pod]))
      const isBusy = activeFollowers.some((follower) => follower.isRunning)
      const isMissingPods =
        !isBusy && lastResponseAt - started > 5000 && activeFollowers.some(({ shard }) => !byShard.has(shard))
      const creationError = isMissingPods ? await creationProblem(kubectl, job) : undefined
      for (const follower of activeFollowers)
        follower.update(byShard.get(follower.shard), isBusy, creationError)
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error
      listener.warn(`the pods cannot be listed: ${error.message}`)
      if (performance.now() - lastResponseAt > startTimeoutMs)
        for (const follower of activeFollowers)
          follower.lose('may still run, but the API server is unreachable')
    }
    await Promise.race([sleep(pollMs), Promise.all(activeFollowers.map(({ ended }) => ended))])
    activeFollowers = activeFollowers.filter(({ isOver }) => !isOver)
  }
}

async function list<T>(kubectl: Kubectl, kind: string, selector: string): Promise<T[]> {
  return (JSON.parse(await kubectl.run(['get', kind, selector, '--output=json'])) as { items: T[] }).items
}

/** Returns why pods cannot be created. A rejection by a quota or policy appears only in the Job's events. */
async function creationProblem(kubectl: Kubectl, job: string): Promise<string | undefined> {
  const selector = `--field-selector=involvedObject.name=${job},reason=FailedCreate`
  const [event] = await list<{ message: string }>(kubectl, 'events', selector).catch(() => [])
  return event?.message
}

const deleted: PodState = { kind: 'gone', text: 'was deleted', timeoutMs: 3000 }

class ShardFollower {
  private readonly finished = new AbortController()
  readonly ended = new Promise((resolve) => this.finished.signal.addEventListener('abort', resolve))
  private pod: string | undefined
  private state = waitingState(undefined)
  /** The time of the last state change or event. */
  private since = performance.now()
  private isReading = false
  private nextPacket = 0
  /** The last log lines that are not events, or the last kubectl error. */
  private errorDetails: string[] = []

  constructor(
    readonly shard: number,
    private readonly following: FollowOptions,
  ) {}

  get isOver(): boolean {
    return this.finished.signal.aborted
  }

  get isRunning(): boolean {
    return this.state.kind === 'running'
  }

  /** @param isBusy whether other pods are running; a waiting pod may then start once they free their resources */
  update(pod: Pod | undefined, isBusy: boolean, creationError: string | undefined): void {
    if (this.isOver) return
    const isGone = this.pod !== undefined || this.following.stop.aborted
    const state = pod ? stateOf(pod) : isGone ? deleted : waitingState(creationError)
    if (state.kind !== this.state.kind || (state.kind === 'waiting' && isBusy)) this.since = performance.now()
    this.state = state
    this.pod ??= pod?.metadata.name
    if (state.waitingReason) this.following.listener.warn(`a pod cannot start yet: ${state.waitingReason}`)
    if (performance.now() - this.since >= state.timeoutMs) this.lose(state.text)
    else if (state.kind !== 'waiting' && state.kind !== 'gone' && !this.isReading) void this.read(state)
  }

  /** Sends the second interrupt from inside the pod, because the kubelet cannot shorten a running grace period. */
  abort(): void {
    setTimeout(
      () => this.lose('was not waited for, and may run until its grace period ends'),
      abortMs,
    ).unref()
    if (this.pod === undefined) return
    const args = [
      'exec',
      `pod/${this.pod}`,
      `--container=${mainContainer}`,
      '--',
      'tsplay',
      '--pod',
      'interrupt',
    ]
    this.following.kubectl.run(args).catch(({ message }: Error) => {
      this.errorDetails = [`it cannot be interrupted: ${message}`]
    })
  }

  lose(text: string): void {
    if (this.isOver) return
    const { kubectl, listener } = this.following
    this.finished.abort()
    listener.lose(
      this.shard,
      [`its pod ${this.pod ? `${this.pod} ` : ''}${text}`, ...this.errorDetails].join('\n'),
    )
    // Delete the pod now, so that it cannot start unobserved. If this fails, the final cleanup deletes it.
    if (this.pod !== undefined)
      kubectl.run(['delete', `pod/${this.pod}`, '--wait=false', '--ignore-not-found']).catch(() => undefined)
  }

  /** Streams the log from the beginning. If the connection breaks, the next `update` starts over. */
  private async read(state: PodState): Promise<void> {
    const args = ['logs', '--follow', `pod/${this.pod}`, `--container=${mainContainer}`]
    this.isReading = true
    this.errorDetails = []
    try {
      await this.following.kubectl.follow(args, (line) => this.handleLine(line), this.finished.signal)
      if (state.kind === 'ended') this.lose(state.text)
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error
      this.errorDetails = [`its log cannot be read: ${error.message}`]
    }
    this.isReading = false
  }

  private handleLine(line: string): void {
    const { key, listener } = this.following
    if (!isPacket(line)) this.errorDetails = [...this.errorDetails.slice(-4), line.slice(0, 300)]
    const packet = isPacket(line) ? openPacket(line, key) : undefined
    if (!packet || packet.number < this.nextPacket || this.isOver) return
    if (packet.number > this.nextPacket)
      listener.warn(
        `the log of ${this.pod} was rotated: some results are not shown, but the recap counts them`,
      )
    this.nextPacket = packet.number + 1
    this.since = performance.now()
    listener.handle(this.shard, packet.events)
    if (packet.events.some(({ type }) => type === 'run_finished')) this.finished.abort()
  }
}
