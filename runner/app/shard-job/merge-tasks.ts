import type { Emit, RunEvent, TaskInfo } from '../../events.js'

type TaskEvent = Extract<RunEvent, { readonly task: TaskInfo }>

/** One execution of a task, across all shards. */
interface Entry {
  readonly key: string
  readonly task: TaskInfo
  /** The entries that any shard started immediately before this one. */
  readonly predecessors: Set<Entry>
  /** The shards that have started this entry or a later one. */
  readonly reachedBy: Set<number>
  readonly running: Set<number>
}

/** The position of a shard in the play. */
interface Cursor {
  /** How many times the shard has started each task. */
  readonly counts: Map<string, number>
  /** The unfinished entries by the shard's local task ID, oldest first. */
  readonly open: Map<number, Entry[]>
  last?: Entry
}

/**
 * Merges the task events of one play from all shards. Results are forwarded immediately, but `task_finished` waits until all
 * shards have passed the task, so reporters show it once with all hosts. Tasks are matched by source location, because shards
 * assign different IDs to the tasks of dynamic includes.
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
    const open = cursor.open.getOrInsert(event.task.id, [])
    if (event.type === 'task_started' || open.length === 0) open.push(this.start(shard, cursor, event.task))
    if (event.type === 'task_finished') {
      const entry = open.shift()!
      entry.running.delete(shard)
      this.finish([entry])
    } else this.emit({ ...event, task: open.at(event.type === 'task_started' ? -1 : 0)!.task })
  }

  /** Records that a shard has left the play. Once the last shard leaves, all tasks are finished. */
  leave(shard: number): void {
    this.cursors.delete(shard)
    for (const { running } of this.unfinished.values()) running.delete(shard)
    this.finish([...this.unfinished.values()])
  }

  private start(shard: number, cursor: Cursor, task: TaskInfo): Entry {
    const taskKey = `${task.at} ${task.module}`
    const count = (cursor.counts.get(taskKey) ?? 0) + 1
    cursor.counts.set(taskKey, count)
    const key = `${taskKey} ${count}`
    const entry: Entry = this.unfinished.getOrInsertComputed(key, () => ({
      key,
      task: { ...task, id: this.nextId() },
      predecessors: new Set(),
      reachedBy: new Set(),
      running: new Set(),
    }))
    const { last } = cursor
    cursor.last = entry
    entry.running.add(shard)
    if (last) {
      entry.predecessors.add(last)
      for (const other of entry.reachedBy) this.finish(markReached(last, other))
    }
    this.finish(markReached(entry, shard))
    return entry
  }

  /** Finishes each of these entries that all shards have passed. */
  private finish(entries: readonly Entry[]): void {
    for (const { key, task, predecessors, reachedBy, running } of entries) {
      if (running.size > 0 || ![...this.cursors.keys()].every((shard) => reachedBy.has(shard))) continue
      predecessors.clear()
      if (this.unfinished.delete(key)) this.emit({ type: 'task_finished', task })
    }
  }
}

/** Marks an entry and its predecessors as reached by a shard. @returns the newly reached entries, earliest first */
function markReached(entry: Entry, shard: number): Entry[] {
  const found = new Set(entry.reachedBy.has(shard) ? [] : [entry])
  for (const each of found) {
    each.reachedBy.add(shard)
    for (const earlier of each.predecessors) if (!earlier.reachedBy.has(shard)) found.add(earlier)
  }
  return [...found].reverse()
}
