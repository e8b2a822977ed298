import { type Effects, EvaluationError } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import { canPrefetch } from '../../modules/kit/module.js'
import type { Include, PlanNode, Task } from '../../plan/plays.js'
import { isSameList, type Layer } from '../../vars/layers.js'
import { allNames, type OnVariable } from '../../vars/scope.js'
import { freshMs } from '../freshness.js'
import type { HostRun } from '../host/host.js'
import type { TaskOutcome } from '../task/task.js'
import type { Attempt, ItemOutcome } from '../task/task-run.js'
import { createHistory, type Moment } from './history.js'
import { type RemainingNodes, type Step, tasksAfter, type UpcomingTask } from './walk.js'

/** Tasks that were begun before their turn. Never more than a few a host, and nothing of them is told or applied. */
export interface Prefetcher {
  /** What was read for this step, unless anything may have changed since. */
  take(step: Step, task: Task, host: HostRun): Promise<Attempt> | undefined
  /** The result of a step that its conditions leave out, if that was found out and nothing that they depend on has changed since. */
  takeLeftOut(step: Step, what: Task | Include, host: HostRun): ItemOutcome | undefined
  /** Begins the tasks after this one, which is under way itself, as far as they only read. */
  start(step: Step, task: Task, host: HostRun, lookahead: Lookahead): void
  /** A task is over on a host. */
  finished(task: Task, outcome: Pick<TaskOutcome, 'result' | 'applied' | 'wrote'>): void
  /** Variables of some host have new values. */
  variablesSet(names: readonly string[]): void
  /** Something else was done, such as a meta action. */
  invalidate(): void
}

/** Observes an evaluation before its turn: records the variables that it reads, and forbids impure calls. */
export interface Watch {
  readonly onVariable: OnVariable
  readonly effects: Effects
}

/** Evaluates parts of tasks before their turn. */
export interface Lookahead {
  /** What an include will bring in, or its result where its conditions leave it out; undefined where there is no telling. */
  included(
    include: Include,
    layers: readonly Layer[],
    watch: Watch,
  ): readonly PlanNode[] | ItemOutcome | undefined
  /** The result of a task that its conditions leave out. @throws EvaluationError where they cannot be told */
  leftOut(upcoming: UpcomingTask, watch: Watch): ItemOutcome | undefined
  /** Whether its loop has no items. @throws EvaluationError where they cannot be told */
  isEmpty(upcoming: UpcomingTask, watch: Watch): boolean
  /** Who does it: this host, another one for all, or one that is not to be asked before its turn. */
  doneBy(upcoming: UpcomingTask, watch: Watch): 'host' | 'another' | 'unknown'
  begin(upcoming: UpcomingTask, watch: Watch): Promise<Attempt>
}

/** A task that was begun, and what its result depends on. */
interface Begun {
  readonly layers: readonly Layer[]
  readonly at: number
  readonly since: Moment
  /** The names of the files that it depends on: none of what only looks at variables. Undefined where that may be anything on a host. */
  files: readonly string[] | undefined
  readonly names: Set<string>
  /** It asked for a variable that a task before it sets. */
  blockedBy?: string
  readonly effects: ForbiddenEffects
  isTaken?: true
  /** Its conditions leave it out: the host is not asked. */
  leftOut?: ItemOutcome
  attempt?: Promise<Attempt>
  /** Of an include: what it will bring in. */
  children?: readonly PlanNode[] | undefined
}

/** What was begun on one host. */
interface HostAhead {
  readonly changes: number
  /** How many tasks may wait for the host at once, with the one whose turn it is. */
  readonly width: number
  readonly begun: Map<Task | Include, Begun>
}

/** A first guess at how many tasks in a row find nothing to do. */
const firstWidth = 4
/** So many tasks found nothing to do on a host, and none has changed it: it will go on like this. */
const steadyAfter = 4
/** A bound on what waits in a session, and on what one change makes worthless. */
const maxBatch = 16
/** A bound on what waits in memory, for all hosts of a batch: some KiB each. */
const maxAttempts = 2000
/** How far ahead tasks are looked at: most are left out. */
const maxSeen = 100

/**
 * Probes only read, so those of the tasks to come are sent ahead while nothing changes: a row of tasks that find nothing to do
 * costs one round trip, not one each. What was read counts only if since then every task, on every host of the batch,
 * changed nothing but other files, failed nowhere and set no variable that it was asked with; otherwise it is read again in its
 * turn. So a task never acts on another state, keywords or arguments than those that it would have had in its turn.
 * Where a condition depends on what is not known yet, the task or include is taken to be left out.
 * @param hosts how many the batch has
 */
export function createPrefetcher(
  hosts: number,
  effects: Effects,
  now: () => number = () => performance.now(),
): Prefetcher {
  const maxPerHost = Math.min(maxBatch, Math.floor(maxAttempts / hosts))
  const ahead = new Map<HostRun, HostAhead>()
  const history = createHistory(effects)
  /** How often a change made what was read worthless, or would have: the next one is likely to do so, too. */
  let changes = 0

  const isFresh = (begun: Begun): boolean =>
    begun.effects.count === 0 && now() - begun.at < freshMs && history.holds(begun.since, begun)

  return {
    takeLeftOut({ layers }, what, host) {
      const waiting = ahead.get(host)?.begun
      const begun = waiting?.get(what)
      if (!begun?.leftOut || !isSameList(begun.layers, layers)) return undefined
      waiting!.delete(what)
      begun.isTaken = true
      return begun.blockedBy === undefined && isFresh(begun) ? begun.leftOut : undefined
    },
    take({ layers }, task, host) {
      const waiting = ahead.get(host)?.begun
      const begun = waiting?.get(task)
      if (!begun || !isSameList(begun.layers, layers)) return undefined
      waiting!.delete(task)
      begun.isTaken = true
      if (history.isOverwritten(begun.since, begun)) changes++
      return begun.blockedBy === undefined && isFresh(begun) ? begun.attempt : undefined
    },
    start({ remaining }, task, host, lookahead) {
      if (!remaining || isControl(task)) return
      const before = ahead.get(host)
      const width = Math.min(maxPerHost, widthAfter(before, changes, host))
      const begun = new Map([...(before?.begun ?? [])].filter(([, each]) => isFresh(each)))
      ahead.set(host, { changes, width, begun })
      const newBegun = (layers: readonly Layer[]): Begun => ({
        layers,
        at: now(),
        since: history.moment,
        files: [],
        names: new Set(),
        effects: new ForbiddenEffects(),
      })
      if (onlyReads(task)) beginAfter(remaining, task, width, begun, lookahead, newBegun)
    },
    finished(task, { result, applied, wrote }) {
      const { status } = result
      const isGood = status !== 'failed' && status !== 'unreachable'
      const isSkipped = status === 'skipped'
      const isLeft = isSkipped || ((onlyReads(task) || isControl(task)) && isGood)
      const hasWritten = applied && wrote !== undefined && isGood
      if (hasWritten ? history.filesWritten(task, wrote) : applied && status === 'changed') changes++
      if (hasWritten || (isLeft && !applied)) history.variablesSet(variablesSetBy(task, isSkipped))
      else history.changed()
    },
    variablesSet: history.variablesSet,
    invalidate: history.changed,
  }
}

/** One instance: it is thrown often, and its stack is never read. Because it has a span, evaluation does not wrap it in another error. */
const notYetSet = new EvaluationError('an earlier task sets the variable', {
  file: { path: '', text: '' },
  start: 0,
  end: 0,
})

/** Begins what comes after a task, until so many wait for the host. */
function beginAfter(
  remaining: RemainingNodes,
  task: Task,
  width: number,
  begun: Map<Task | Include, Begun>,
  lookahead: Lookahead,
  newBegun: (layers: readonly Layer[]) => Begun,
): void {
  /** Variables that tasks will have set, by the first one that does. */
  const unsettled = new Map<string, number>()
  let place = 0
  const settle = (passed: Task, isLeftOut = false): void => {
    place++
    for (const name of variablesSetBy(passed, isLeftOut)) if (!unsettled.has(name)) unsettled.set(name, place)
  }
  const watching = (each: Begun): Watch => {
    const own = place
    const onVariable: OnVariable = (name) => {
      each.names.add(name)
      const isSet = name === allNames ? unsettled.values().next().value : unsettled.get(name)
      if (isSet === undefined || isSet > own) return
      // A slow attempt may read its variables after it was taken. Its scope is outdated, so it must fail and begin again.
      if (each.isTaken) each.effects.before('volatile')
      each.blockedBy ??= name
      throw notYetSet
    }
    return { onVariable, effects: each.effects }
  }
  settle(task)
  const foresee = (include: Include, layers: readonly Layer[]) => {
    const known = begun.get(include)
    if (known && isSameList(known.layers, layers)) return known.children
    const each = newBegun(layers)
    const children = orElse([], () => lookahead.included(include, layers, watching(each)))
    if (each.effects.count > 0) return undefined
    if (children && 'status' in children) each.leftOut = children
    each.children = each.leftOut ? [] : (children as readonly PlanNode[] | undefined)
    begun.set(include, each)
    return each.children
  }
  let waiting = 1
  let seen = 0
  for (const upcoming of tasksAfter(remaining, foresee)) {
    if (waiting >= width || ++seen > maxSeen) return
    const { task: next, layers } = upcoming
    const known = begun.get(next)
    const isKnown = known !== undefined && isSameList(known.layers, layers)
    const each = isKnown ? known : newBegun(layers)
    if (!isKnown) {
      const watch = watching(each)
      const way = orElse<Way>('nothing', () => wayOf(upcoming, lookahead, watch))
      if (way === 'stop' || each.effects.count > 0) return
      if (typeof way === 'object') each.leftOut = way
      else if (way === 'begin') {
        each.files = undefined
        each.attempt = lookahead.begin(upcoming, watch)
        // The task fails with it later, if it still applies then.
        each.attempt.then(
          (attempt) => noteFiles(each, attempt),
          () => undefined,
        )
      }
      if (each.attempt || each.leftOut || each.blockedBy !== undefined) begun.set(next, each)
    }
    if (each.attempt && each.blockedBy === undefined) waiting++
    settle(next, each.leftOut !== undefined)
  }
}

/** Notes the names of the files that a task depends on; of a loop, once all items are known. */
function noteFiles(begun: Begun, { reads, items }: Attempt): void {
  begun.files = reads
  if (!items) return
  const note = (all: readonly Attempt[]): void => {
    const names = all.map((item) => item.reads)
    if (names.every((each) => each !== undefined)) begun.files = names.flat()
  }
  Promise.all(items).then(note, () => undefined)
}

/** What is to be done with a task before its turn; the result of one that is left out. */
type Way = ItemOutcome | 'begin' | 'nothing' | 'stop'

function wayOf(upcoming: UpcomingTask, lookahead: Lookahead, watch: Watch): Way {
  const { task } = upcoming
  // What only looks at variables is quickly done in its turn.
  if (isControl(task) && variablesSetBy(task).length === 0) return 'nothing'
  const leftOut = task.loop ? undefined : lookahead.leftOut(upcoming, watch)
  if (leftOut) return leftOut
  if (isControl(task)) return 'nothing'
  if (!onlyReads(task)) return task.loop && lookahead.isEmpty(upcoming, watch) ? 'nothing' : 'stop'
  const by = lookahead.doneBy(upcoming, watch)
  return by === 'host' ? 'begin' : by === 'another' ? 'nothing' : 'stop'
}

/** Errors, and values that are not known yet, are left to the task's own turn. */
function orElse<T>(other: T, ask: () => T): T {
  try {
    return ask()
  } catch {
    return other
  }
}

function widthAfter(before: HostAhead | undefined, changes: number, { stats }: HostRun): number {
  if (!before) return stats.changed === 0 && stats.ok >= steadyAfter ? maxBatch : firstWidth
  return before.changes === changes ? Math.min(maxBatch, before.width * 2) : 1
}

/** It does nothing to hosts but to set variables: its turn comes and goes. */
function isControl({ action }: Task): boolean {
  return factsSetBy(action) !== undefined
}

/** The variables that a task sets if it runs, or where it is left out. */
function variablesSetBy({ action, register }: Task, isLeftOut = false): readonly string[] {
  const names = isLeftOut ? [] : (factsSetBy(action) ?? [])
  return register ? [...names, register] : names
}

/** What a module on the controller sets; undefined for one that does more. */
function factsSetBy(action: Task['action']): readonly string[] | undefined {
  if (action.kind !== 'control') return undefined
  const { readOnly, sets = readOnly && [] } = action.module
  const names = sets === 'arguments' ? action.argumentNames : sets
  // In Jinja, the name itself may be a template.
  return names?.some((name) => name.includes('{{')) ? undefined : names
}

/** All that it does where it finds nothing to do is to read. */
function onlyReads({ action, until, retries, async: background }: Task): boolean {
  const reads = action.kind === 'module' && canPrefetch(action.module)
  return reads && !until && !retries && !background
}
