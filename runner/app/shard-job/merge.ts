import { countResult, emptyStats } from '../../engine/host/stats.js'
import { shardOf } from '../../engine/shard/split.js'
import type { Emit, HostStats, HostTaskResult, RunEvent } from '../../events.js'
import { exitCodes, hasFailed } from '../../exit-codes.js'
import type { ShardListener } from './follow.js'
import { TaskMerger } from './merge-tasks.js'

type Finished = Extract<RunEvent, { type: 'run_finished' }>

interface ShardRun {
  readonly hosts: string[]
  /** Whether the shard has hosts in each play, by play index. */
  readonly plays: boolean[]
  /** The events of plays that have not been shown yet. */
  readonly queue: RunEvent[]
  hasStarted: boolean
  isFinished: boolean
  end?: Finished
  /** The reason why the shard did not finish. */
  lostReason?: string
}

interface ShownPlay {
  readonly index: number
  readonly name: string
  readonly started: number
  readonly tasks: TaskMerger
  /** The shards that are still in this play. */
  readonly shards: Set<number>
}

/** Merges the events of all shards into one run. Reporters show one play at a time, so events of faster shards are queued. */
export class RunMerger implements ShardListener {
  private readonly runs = new Map<number, ShardRun>()
  /** Statistics counted from events, used for shards that never send their recap. */
  private readonly fallbackStats = new Map<string, HostStats>()
  private readonly reported = new Set<string>()
  private play: ShownPlay | undefined
  /** All plays before this index have been shown. */
  private nextIndex = 0
  private lastId = 0

  /** @param plays the hosts of each play */
  constructor(
    private readonly plays: readonly (readonly string[])[],
    private readonly count: number,
    private readonly stop: AbortSignal,
    private readonly emit: Emit,
  ) {
    for (const [index, hosts] of plays.entries())
      for (const host of hosts) {
        const shard = shardOf(host, count)
        const run = this.runs.getOrInsert(shard, {
          hosts: [],
          plays: [],
          queue: [],
          hasStarted: false,
          isFinished: false,
        })
        run.plays[index] = true
        if (!this.fallbackStats.has(host)) run.hosts.push(host)
        this.fallbackStats.set(host, emptyStats())
      }
  }

  /** The shards that have hosts. */
  get shards(): number[] {
    return [...this.runs.keys()].sort((a, b) => a - b)
  }

  handle(shard: number, events: readonly RunEvent[]): void {
    const run = this.runs.get(shard)!
    run.hasStarted = true
    for (const event of events) {
      if (event.type === 'message') this.emitOnce(event)
      else if (event.type === 'run_finished') run.end = event
      else if (event.type !== 'run_started') run.queue.push(event)
    }
    run.isFinished = run.end !== undefined
    if (run.end?.exitCode === exitCodes.interrupted && !this.stop.aborted)
      this.lose(shard, 'its pod was stopped')
    else this.advance()
  }

  lose(shard: number, reason: string): void {
    const run = this.runs.get(shard)!
    run.isFinished = true
    if (run.hasStarted || !this.stop.aborted) {
      run.lostReason = reason
      this.emitOnce({
        type: 'message',
        level: 'error',
        text: `shard ${shard}/${this.count} is lost, and is not repeated`,
      })
    }
    this.advance()
  }

  warn(text: string): void {
    this.emitOnce({ type: 'message', level: 'warning', text })
  }

  /** Reports the hosts of lost shards as failed, and returns the recap. Call it after all shards have ended. */
  finish(): Pick<Finished, 'stats' | 'complete'> {
    const runs = this.shards.map((shard) => ({ shard, ...this.runs.get(shard)! }))
    const stats = Object.fromEntries(
      runs.flatMap(({ hosts, end }) =>
        hosts.map((host) => [host, end?.stats[host] ?? this.fallbackStats.get(host)!]),
      ),
    )
    const lost = runs.filter(({ lostReason }) => lostReason !== undefined)
    const play = 'Lost shards'
    if (lost.length > 0) this.emit({ type: 'play_started', play, hosts: lost.flatMap(({ hosts }) => hosts) })
    for (const { shard, hosts, lostReason } of lost) {
      this.reportLoss(shard, hosts, lostReason!)
      for (const host of hosts) if (!hasFailed(stats[host]!)) stats[host]!.failed++
    }
    if (lost.length > 0) this.emit({ type: 'play_finished', play, durationMs: 0 })
    return { stats, complete: runs.every(({ lostReason, end }) => lostReason !== undefined || end?.complete) }
  }

  private reportLoss(shard: number, hosts: readonly string[], message: string): void {
    const name = `Run shard ${shard}/${this.count}`
    const task = { id: ++this.lastId, name, module: 'shard', at: '--on kubernetes', handler: false }
    const hint = 'tasks may have run in part; --limit @failed runs the playbook again on these hosts'
    const items = [{ status: 'failed', message, hint, summary: [], differences: [], result: {} } as const]
    this.emit({ type: 'task_started', task, hosts })
    for (const host of hosts) {
      const result: HostTaskResult = { host, status: 'failed', ignored: false, items, durationMs: 0 }
      this.emit({ type: 'host_finished', task, result })
    }
    this.emit({ type: 'task_finished', task })
  }

  /** Emits a message only once, since several shards often send the same one. */
  private emitOnce(event: Extract<RunEvent, { type: 'message' }>): void {
    if (!this.reported.has(event.text)) this.emit(event)
    this.reported.add(event.text)
  }

  private advance(): void {
    for (this.play ??= this.nextPlay(); this.play; this.play = this.nextPlay()) {
      const { shards, name, started } = this.play
      for (const shard of shards) this.drain(shard, this.play)
      if (shards.size > 0) return
      this.emit({ type: 'play_finished', play: name, durationMs: performance.now() - started })
    }
  }

  /** Starts showing the earliest play that any shard has begun, unless a silent shard may still begin an earlier one. */
  private nextPlay(): ShownPlay | undefined {
    const runs = [...this.runs].map(([shard, run]) => ({ shard, run, start: firstPlayIn(run.queue) }))
    const [first] = runs.flatMap(({ start }) => start ?? []).sort((a, b) => a.index! - b.index!)
    if (!first) return undefined
    const index = first.index!
    const waiting = runs.filter(({ run, start }) => !start && !run.isFinished)
    if (waiting.some(({ run }) => run.plays.slice(this.nextIndex, index).some(Boolean))) return undefined
    this.nextIndex = index + 1
    const started = runs.filter(({ start }) => start?.index === index)
    const expected = waiting.filter(({ run }) => run.plays[index])
    const active = new Set([
      ...started.flatMap(({ start }) => start!.hosts),
      ...expected.flatMap(({ run }) => run.hosts.filter((host) => !hasFailed(this.fallbackStats.get(host)!))),
    ])
    const hosts = this.plays[index]!.filter((host) => active.has(host))
    this.emit({ type: 'play_started', play: first.play, hosts })
    const shards = [...started, ...expected].map(({ shard }) => shard)
    const tasks = new TaskMerger(shards, () => ++this.lastId, this.emit)
    return { index, name: first.play, started: performance.now(), tasks, shards: new Set(shards) }
  }

  /** Forwards a shard's queued events for this play. */
  private drain(shard: number, play: ShownPlay): void {
    const run = this.runs.get(shard)!
    const nextPlayIndex = run.queue.findIndex(
      (event) => event.type === 'play_started' && event.index! > play.index,
    )
    const events = run.queue.splice(0, nextPlayIndex === -1 ? run.queue.length : nextPlayIndex)
    for (const event of events) {
      if (event.type === 'host_finished') {
        const stats = this.fallbackStats.get(event.result.host)
        if (stats) countResult(stats, event.result, false)
      }
      if ('task' in event) play.tasks.handle(shard, event)
    }
    if (nextPlayIndex === -1 && !run.isFinished && events.at(-1)?.type !== 'play_finished') return
    play.shards.delete(shard)
    play.tasks.leave(shard)
  }
}

/** Returns the first `play_started` in the queue, and drops earlier events, whose `play_started` was lost in a log gap. */
function firstPlayIn(queue: RunEvent[]): Extract<RunEvent, { type: 'play_started' }> | undefined {
  while (queue[0] && queue[0].type !== 'play_started') queue.shift()
  return queue[0]
}
