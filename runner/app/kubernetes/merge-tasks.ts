import type { Emit, RunEvent, TaskInfo } from '../../events.js'

type TaskEvent = Extract<RunEvent, { readonly task: TaskInfo }>

/** One execution of a task, in all shards. */
interface Entry {
  readonly key: string
  readonly task: TaskInfo
  /** What shards have started just before it. */
  readonly before: Set<Entry>
  /** The shards that have started it or a later one. */
  readonly reached: Set<number>
  readonly running: Set<number>
}

/** Where a shard is in the play. */
interface Cursor {
  /** How often it has started each task. */
  readonly counts: Map<string, number>
  /** By the shard's own id of the task, the oldest first. */
  readonly open: Map<number, Entry[]>
  last?: Entry
}

/**
 * Joins the tasks of one play. Results pass at once. A task is finished when all shards are past it, so reporters show it once, with
 * all hosts. Shards number the tasks of late includes differently: a task is known by its place.
 */
export class TaskMerger {
  private readonly unfinished = new Map<string, Entry>()
  private readonly cursors: Map<number, Cursor>

  constructor(
    shards: readonly number[],
    private readonly nextId: () => number,
    private readonly emit: Emit,
  ) {
    this.cursors = new Map(shards.map((shard) => [shard, { counts: new Map(), open: new Map() }]))
  }

  handle(shard: number, event: TaskEvent): void {
    const cursor = this.cursors.get(shard)!
    const open = cursor.open.get(event.task.id) ?? []
    cursor.open.set(event.task.id, open)
    if (event.type === 'task_started' || open.length === 0) open.push(this.start(shard, cursor, event.task))
    if (event.type === 'task_finished') {
      const entry = open.shift()!
      entry.running.delete(shard)
      this.finish([entry])
    } else this.emit({ ...event, task: open.at(event.type === 'task_started' ? -1 : 0)!.task })
  }

  /** The shard has left the play. After the last one, all tasks are finished. */
  leave(shard: number): void {
    this.cursors.delete(shard)
    for (const { running } of this.unfinished.values()) running.delete(shard)
    this.finish([...this.unfinished.values()])
  }

  private start(shard: number, cursor: Cursor, task: TaskInfo): Entry {
    const place = `${task.at} ${task.module}`
    const count = (cursor.counts.get(place) ?? 0) + 1
    cursor.counts.set(place, count)
    const key = `${place} ${count}`
    const entry: Entry = this.unfinished.get(key) ?? {
      key,
      task: { ...task, id: this.nextId() },
      before: new Set(),
      reached: new Set(),
      running: new Set(),
    }
    const { last } = cursor
    cursor.last = entry
    this.unfinished.set(key, entry)
    entry.running.add(shard)
    if (last) {
      entry.before.add(last)
      for (const other of entry.reached) this.finish(reach(last, other))
    }
    this.finish(reach(entry, shard))
    return entry
  }

  /** Finishes those of the entries that all shards are past. */
  private finish(entries: readonly Entry[]): void {
    for (const { key, task, before, reached, running } of entries) {
      if (running.size > 0 || ![...this.cursors.keys()].every((shard) => reached.has(shard))) continue
      before.clear()
      if (this.unfinished.delete(key)) this.emit({ type: 'task_finished', task })
    }
  }
}

/** Notes that a shard has reached an entry, and so all before it. @returns those that it had not reached, the earliest first */
function reach(entry: Entry, shard: number): Entry[] {
  const found = new Set(entry.reached.has(shard) ? [] : [entry])
  for (const each of found) {
    each.reached.add(shard)
    for (const earlier of each.before) if (!earlier.reached.has(shard)) found.add(earlier)
  }
  return [...found].reverse()
}
