import { type Effects, EvaluationError } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import type { Include, PlanNode, Task } from '../../playbook/plays.js'
import { isSameList, type Layer } from '../../vars/layers.js'
import { allNames, type OnVariable } from '../../vars/scope.js'
import { maxPrefetchAgeMs } from '../freshness.js'
import type { HostRun } from '../host/host.js'
import type { TaskOutcome } from '../task/task.js'
import type { Attempt, ItemOutcome } from '../task/task-run.js'
import { createHistory, type Snapshot } from './history.js'
import { type RemainingNodes, type Step, tasksAfter, type UpcomingTask } from './walk.js'

/** Starts the read-only part of a few upcoming tasks per host. Prefetching never reports or applies anything. */
export interface Prefetcher {
  /** Returns the prefetched attempt for this step, unless it may be stale. */
  take(step: Step, task: Task, host: HostRun): Promise<Attempt> | undefined
  /** Returns the result of a step that was found to be skipped, unless the inputs of its conditions have changed. */
  takeSkipResult(step: Step, what: Task | Include, host: HostRun): ItemOutcome | undefined
  /** Prefetches the tasks that follow the running task, up to the first one that is not read-only. */
  start(step: Step, task: Task, host: HostRun, lookahead: Lookahead): void
  /** Records that a task has finished on a host. */
  finished(task: Task, outcome: Pick<TaskOutcome, 'result' | 'applied' | 'wrote'>): void
  /** Records that these variables were set on some host. */
  recordVariablesSet(names: readonly string[]): void
  /** Discards all prefetched results, for example after a meta action. */
  invalidate(): void
}

/** Observes a speculative evaluation: records the variables that it reads, and forbids impure calls. */
export interface Watch {
  readonly onVariable: OnVariable
  readonly effects: Effects
}

/** Evaluates parts of upcoming tasks in advance. */
export interface Lookahead {
  /** Returns the nodes of an include, its result if it is skipped, or undefined if that is not known in advance. */
  included(
    include: Include,
    layers: readonly Layer[],
    watch: Watch,
  ): readonly PlanNode[] | ItemOutcome | undefined
  /** Returns the result of a task if it is skipped. @throws EvaluationError if its conditions cannot be evaluated */
  skipResult(upcoming: UpcomingTask, watch: Watch): ItemOutcome | undefined
  /** Whether the task's loop has no items. @throws EvaluationError if the loop cannot be evaluated */
  isEmpty(upcoming: UpcomingTask, watch: Watch): boolean
  /** Returns who runs the task: this host, `another` host (`run_once`), or `unknown`, which prevents prefetching. */
  executorOf(upcoming: UpcomingTask, watch: Watch): 'host' | 'another' | 'unknown'
  begin(upcoming: UpcomingTask, watch: Watch): Promise<Attempt>
}

/** A prefetched task and the inputs that its result depends on. */
interface PrefetchEntry {
  readonly layers: readonly Layer[]
  readonly at: number
  readonly since: Snapshot
  /** The files that it depends on. Empty if it only reads variables, undefined if it may depend on any host state. */
  files: readonly string[] | undefined
  readonly names: Set<string>
  /** A variable that the task needs and that an earlier, unfinished task sets. */
  blockedBy?: string
  readonly effects: ForbiddenEffects
  isTaken?: true
  /** The result of a skipped task, which needs no query to the host. */
  skipResult?: ItemOutcome
  attempt?: Promise<Attempt>
  /** The nodes that an include expands to. */
  children?: readonly PlanNode[] | undefined
}

/** The prefetch state of one host. */
interface HostPrefetchState {
  readonly changes: number
  /** The maximum number of tasks in flight on the host, including the current one. */
  readonly windowSize: number
  readonly begun: Map<Task | Include, PrefetchEntry>
}

/** The initial prefetch window: a guess at how many consecutive tasks change nothing. */
const initialWindow = 4
/** A host that has run this many tasks without any change starts with the largest window. */
const steadyTaskCount = 4
/** The largest window. It bounds both the queue of a session and the work that one change can waste. */
const maxWindow = 16
/** The maximum number of prefetched attempts across all hosts of a batch. Each one uses a few KiB of memory. */
const maxAttempts = 2000
/** The maximum number of upcoming tasks to inspect. It exceeds the window because most of them are skipped. */
const maxInspectedTasks = 100

/**
 * Sends the read-only probes of upcoming tasks in advance, so that a series of unchanged tasks costs one round trip in total.
 *
 * A prefetched result is used only if, since it was read, no task on any host of the batch has failed, set a variable that the
 * result depends on, or changed anything except unrelated files. Otherwise the probe runs again. A task therefore sees the same
 * state, keywords and arguments as it would without prefetching.
 *
 * A task or include whose condition depends on a value that is not known yet is assumed to be skipped.
 * @param hosts the number of hosts in the batch
 */
export function createPrefetcher(
  hosts: number,
  effects: Effects,
  now: () => number = () => performance.now(),
): Prefetcher {
  const maxPerHost = Math.min(maxWindow, Math.floor(maxAttempts / hosts))
  const stateByHost = new Map<HostRun, HostPrefetchState>()
  const history = createHistory(effects)
  /** Counts expired results, and changes that invalidated results or could have. After one, the window shrinks. */
  let changes = 0

  const hasExpired = (entry: PrefetchEntry): boolean => now() - entry.at >= maxPrefetchAgeMs
  const isFresh = (entry: PrefetchEntry): boolean =>
    entry.effects.count === 0 && !hasExpired(entry) && history.isStillValid(entry.since, entry)

  return {
    takeSkipResult({ layers }, what, host) {
      const entries = stateByHost.get(host)?.begun
      const entry = entries?.get(what)
      if (!entry?.skipResult || !isSameList(entry.layers, layers)) return undefined
      entries!.delete(what)
      entry.isTaken = true
      return entry.blockedBy === undefined && isFresh(entry) ? entry.skipResult : undefined
    },
    take({ layers }, task, host) {
      const entries = stateByHost.get(host)?.begun
      const entry = entries?.get(task)
      if (!entry || !isSameList(entry.layers, layers)) return undefined
      entries!.delete(task)
      entry.isTaken = true
      if (hasExpired(entry) || history.isOverwritten(entry.since, entry)) changes++
      return entry.blockedBy === undefined && isFresh(entry) ? entry.attempt : undefined
    },
    start({ remaining }, task, host, lookahead) {
      if (!remaining || isControl(task)) return
      const before = stateByHost.get(host)
      const windowSize = Math.min(maxPerHost, nextWindowSize(before, changes, host))
      const entries = new Map([...(before?.begun ?? [])].filter(([, each]) => isFresh(each)))
      stateByHost.set(host, { changes, windowSize, begun: entries })
      const newEntry = (layers: readonly Layer[]): PrefetchEntry => ({
        layers,
        at: now(),
        since: history.snapshot,
        files: [],
        names: new Set(),
        effects: new ForbiddenEffects(),
      })
      if (onlyReads(task)) prefetchUpcoming(remaining, task, windowSize, entries, lookahead, newEntry)
    },
    finished(task, { result, applied, wrote }) {
      const { status } = result
      const succeeded = status !== 'failed' && status !== 'unreachable'
      const isSkipped = status === 'skipped'
      const isStateUnchanged = isSkipped || ((onlyReads(task) || isControl(task)) && succeeded)
      const hasWritten = applied && wrote !== undefined && succeeded
      if (hasWritten ? history.recordFilesWritten(task, wrote) : applied && status === 'changed') changes++
      if (hasWritten || (isStateUnchanged && !applied))
        history.recordVariablesSet(variablesSetBy(task, isSkipped))
      else history.changed()
    },
    recordVariablesSet: history.recordVariablesSet,
    invalidate: history.changed,
  }
}

/** A shared instance, because it is thrown often and its stack is unused. The span keeps the evaluator from wrapping it. */
const notYetSet = new EvaluationError('an earlier task sets the variable', {
  file: { path: '', text: '' },
  start: 0,
  end: 0,
})

/** Prefetches the tasks after `task` until `windowSize` tasks are in flight. */
function prefetchUpcoming(
  remaining: RemainingNodes,
  task: Task,
  windowSize: number,
  entries: Map<Task | Include, PrefetchEntry>,
  lookahead: Lookahead,
  newEntry: (layers: readonly Layer[]) => PrefetchEntry,
): void {
  /** The variables that unfinished tasks will set, each with the position of the first such task. */
  const pendingVariables = new Map<string, number>()
  let position = 0
  const advancePast = (passed: Task, isSkipped = false): void => {
    position++
    for (const name of variablesSetBy(passed, isSkipped))
      if (!pendingVariables.has(name)) pendingVariables.set(name, position)
  }
  const createWatch = (each: PrefetchEntry): Watch => {
    const entryPosition = position
    const onVariable: OnVariable = (name) => {
      each.names.add(name)
      const setAt = name === allNames ? pendingVariables.values().next().value : pendingVariables.get(name)
      if (setAt === undefined || setAt > entryPosition) return
      // A slow attempt may read variables after `take` returned it. Its scope is stale, so it must fail and restart.
      if (each.isTaken) each.effects.before('volatile')
      each.blockedBy ??= name
      throw notYetSet
    }
    return { onVariable, effects: each.effects }
  }
  advancePast(task)
  const expandInclude = (include: Include, layers: readonly Layer[]) => {
    const known = entries.get(include)
    if (known && isSameList(known.layers, layers)) return known.children
    const each = newEntry(layers)
    const children = orElse([], () => lookahead.included(include, layers, createWatch(each)))
    if (each.effects.count > 0) return undefined
    if (children && 'status' in children) each.skipResult = children
    each.children = each.skipResult ? [] : (children as readonly PlanNode[] | undefined)
    entries.set(include, each)
    return each.children
  }
  let inFlight = 1
  let seen = 0
  for (const upcoming of tasksAfter(remaining, expandInclude)) {
    if (inFlight >= windowSize || ++seen > maxInspectedTasks) return
    const { task: next, layers } = upcoming
    const known = entries.get(next)
    const isKnown = known !== undefined && isSameList(known.layers, layers)
    const each = isKnown ? known : newEntry(layers)
    if (!isKnown) {
      const watch = createWatch(each)
      const decision = orElse<PrefetchDecision>('nothing', () => decidePrefetch(upcoming, lookahead, watch))
      if (decision === 'stop' || each.effects.count > 0) return
      if (typeof decision === 'object') each.skipResult = decision
      else if (decision === 'begin') {
        each.files = undefined
        each.attempt = lookahead.begin(upcoming, watch)
        // Ignore a rejection here. The task handles it when it takes the attempt.
        each.attempt.then(
          (attempt) => noteFiles(each, attempt),
          () => undefined,
        )
      }
      if (each.attempt || each.skipResult || each.blockedBy !== undefined) entries.set(next, each)
    }
    if (each.attempt && each.blockedBy === undefined) inFlight++
    advancePast(next, each.skipResult !== undefined)
  }
}

/** Records the files that a task depends on. For a loop, it waits until all items have been probed. */
function noteFiles(entry: PrefetchEntry, { filesRead, items }: Attempt): void {
  entry.files = filesRead
  if (!items) return
  const note = (all: readonly Attempt[]): void => {
    const names = all.map((item) => item.filesRead)
    if (names.every((each) => each !== undefined)) entry.files = names.flat()
  }
  Promise.all(items).then(note, () => undefined)
}

/** The prefetch decision for a task, or its result if it is skipped. */
type PrefetchDecision = ItemOutcome | 'begin' | 'nothing' | 'stop'

function decidePrefetch(upcoming: UpcomingTask, lookahead: Lookahead, watch: Watch): PrefetchDecision {
  const { task } = upcoming
  // A task that only reads variables is too cheap to be worth prefetching.
  if (isControl(task) && variablesSetBy(task).length === 0) return 'nothing'
  const skipped = task.loop ? undefined : lookahead.skipResult(upcoming, watch)
  if (skipped) return skipped
  if (isControl(task)) return 'nothing'
  if (!onlyReads(task)) return task.loop && lookahead.isEmpty(upcoming, watch) ? 'nothing' : 'stop'
  const executor = lookahead.executorOf(upcoming, watch)
  return executor === 'host' ? 'begin' : executor === 'another' ? 'nothing' : 'stop'
}

/** Returns `fallback` if `compute` throws. The task evaluates the expression again when it runs, and reports any error. */
function orElse<T>(fallback: T, compute: () => T): T {
  try {
    return compute()
  } catch {
    return fallback
  }
}

function nextWindowSize(before: HostPrefetchState | undefined, changes: number, { stats }: HostRun): number {
  if (!before) return stats.changed === 0 && stats.ok >= steadyTaskCount ? maxWindow : initialWindow
  return before.changes === changes ? Math.min(maxWindow, before.windowSize * 2) : 1
}

/** Whether the task runs on the controller and has no effect other than setting variables. */
function isControl({ action }: Task): boolean {
  return factsSetBy(action) !== undefined
}

/** Returns the variables that a task sets. A skipped task sets only its `register` variable. */
function variablesSetBy({ action, register }: Task, isSkipped = false): readonly string[] {
  const names = isSkipped ? [] : (factsSetBy(action) ?? [])
  return register ? [...names, register] : names
}

/** Returns the variables that a control module sets, or undefined if they are unknown or it has other effects. */
function factsSetBy(action: Task['action']): readonly string[] | undefined {
  if (action.kind !== 'control') return undefined
  const { readOnly, sets = readOnly && [] } = action.module
  const names = sets === 'arguments' ? action.argumentNames : sets
  // In Jinja files, a variable name can itself be a template.
  return names?.some((name) => name.includes('{{')) ? undefined : names
}

/** Whether the task is read-only when the host is already in the desired state. */
function onlyReads({ action, until, retries, async: background }: Task): boolean {
  const filesRead = action.kind === 'module' && action.module.canPrefetch === true
  return filesRead && !until && !retries && !background
}
