import { setTimeout as delay } from 'node:timers/promises'
import { type Compiled, EvaluationError, type Scope } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import { beforeImpure } from '../../expression/purity.js'
import { dialectOf } from '../../playbook/dialect.js'
import { describe, keywordValue } from '../../playbook/keyword-values.js'
import type { Task } from '../../playbook/plays.js'
import type { HostScope } from '../../vars/scope.js'
import { layerOf } from '../variables/layers.js'
import { withNotifications } from './handlers.js'
import { beginItem, failedItem, prefetchItem, skippedItem } from './item.js'
import { conditionText, firstFalse } from './keywords.js'
import { loopVariables } from './loop-vars.js'
import { maxWindow, PrefetchedItems } from './prefetched-items.js'
import { withResult } from './registered.js'
import type { Attempt, ItemOutcome, TaskRun } from './task-run.js'

/** The task callbacks that a loop calls for each item. */
interface ItemRunner {
  /** Creates the task's scope for another context, such as the one used for prefetching. */
  scopeIn(context: TaskRun): HostScope
  applyConditions(scope: HostScope, outcome: ItemOutcome): Promise<ItemOutcome>
  /** Runs an item of a task with `until` or `retries`. */
  repeat(scope: HostScope, label: string): Promise<ItemOutcome>
}

/** Runs the items in order. Probes of later items are prefetched, so a loop without changes costs one round trip. */
export async function runLoop(
  context: TaskRun,
  scope: HostScope,
  runner: ItemRunner,
): Promise<ItemOutcome[]> {
  const { run, task, stop } = context
  const { items, falseCondition } = loopItems(task, scope)
  if (falseCondition) return [skippedItem(undefined, conditionText(falseCondition))]
  const pauseMs = (keywordValue('pause', task.loopControl.pause, scope) ?? 0) * 1000
  const prefetched = new PrefetchedItems(run.effects)
  // Await only if the loop was prefetched. Otherwise its scripts must be sent at once, before those of later tasks.
  if (context.begun)
    prefetched.set(
      0,
      await context.begun.then(
        (attempt) => attempt.items ?? [],
        () => [],
      ),
    )

  const runItem = async (index: number, { scope: itemScope, label }: Item): Promise<ItemOutcome> => {
    if (task.until || task.retries) return runner.repeat(itemScope, label)
    let attempt = prefetched.has(index) ? await prefetched.take(index) : undefined
    if (!attempt) {
      const pendingAttempt = beginItem(context, itemScope, label)
      if (canPrefetchItems(context) && !prefetched.has(index + 1) && index + 1 < items.length) {
        const view = { ...context, run: { ...run, effects: new ForbiddenEffects() } }
        prefetched.set(
          index + 1,
          prefetchItems(view, runner.scopeIn(view), items, index + 1, prefetched.window - 1),
        )
      }
      attempt = await pendingAttempt
    }
    const outcome = await attempt.finish()
    prefetched.finished(attempt, outcome)
    return runner.applyConditions(itemScope, outcome)
  }

  const outcomes: ItemOutcome[] = []
  let current = scope
  for (let index = 0; index < items.length && !stop.aborted; index++) {
    const previous = dialectOf(task.span).registersEachItem && outcomes.at(-1)
    const item = prepare(context, previous ? withResult(context, current, previous) : current, items, index)
    const outcome = withNotifications(context, item.scope, item.failure ?? (await runItem(index, item)))
    outcomes.push({
      ...outcome,
      result: { ...outcome.result, item: items[index], ...Object.fromEntries(item.vars) },
    })
    if (outcome.facts) current = withFacts(current, outcome.facts)
    if (endsLoop(outcome) || shouldBreak(context, item.scope, outcome, outcomes)) break
    if (pauseMs > 0 && index + 1 < items.length)
      await delay(pauseMs, undefined, { signal: stop }).catch(() => undefined)
  }
  return outcomes
}

/** Prefetches the first items of a loop before the task itself runs. */
export function prefetchLoop(context: TaskRun, scope: HostScope): readonly Promise<Attempt>[] {
  if (!canPrefetchItems(context)) return []
  return prefetchItems(context, scope, loopItems(context.task, scope).items, 0, maxWindow)
}

/** Prefetches up to `count` items, and stops at the first impure call. */
function prefetchItems(
  context: TaskRun,
  scope: HostScope,
  items: readonly unknown[],
  from: number,
  count: number,
): Promise<Attempt>[] {
  const { register, span } = context.task
  const prefetchScope = register && dialectOf(span).registersEachItem ? withPending(scope, register) : scope
  const attempts: Promise<Attempt>[] = []
  for (let index = from; index < Math.min(items.length, from + count); index++) {
    const item = prepare(context, prefetchScope, items, index)
    if (item.failure || context.run.effects.count > 0) break
    const attempt = prefetchItem(context, item.scope, item.label)
    // Prevent an unhandled rejection, which would end the process. The error is handled when the item runs.
    attempt.catch(() => undefined)
    attempts.push(attempt)
  }
  return attempts
}

/** In Jinja, an item can read the registered result of the previous item. Marks that read as impure, to stop prefetching. */
function withPending(scope: HostScope, name: string): HostScope {
  const value: Compiled = { names: new Set(), evaluate: (inner) => beforeImpure(inner, 'volatile') }
  return scope.extend([
    { name: 'set-fact', vars: new Map([[name, { value, origin: { layer: 'set-fact' } }]]) },
  ])
}

/** A locked host, or an unreachable target, ends the loop. An unreachable delegate does not: other items may use another one. */
function endsLoop({ status, effective }: ItemOutcome): boolean {
  return status === 'locked' || (status === 'unreachable' && effective?.delegate === undefined)
}

/** Returns false if an item may depend on the result of the previous one. */
function canPrefetchItems({ run, task: { loopControl, until, retries, action } }: TaskRun): boolean {
  const isSequential = loopControl.pause || loopControl.breakWhen || until || retries
  return run.options.prefetch && action.kind === 'module' && !isSequential
}

/** Makes the facts set by earlier items visible to later ones, as needed by `all: <%= [...all, item] %>`. */
function withFacts(scope: HostScope, facts: Readonly<Record<string, unknown>>): HostScope {
  return scope.extend([layerOf('set-fact', new Map(Object.entries(facts)))])
}

/** Evaluates `break_when` with the item and its registered result. An evaluation error fails the loop. */
function shouldBreak(
  context: TaskRun,
  scope: HostScope,
  outcome: ItemOutcome,
  outcomes: ItemOutcome[],
): boolean {
  const { breakWhen } = context.task.loopControl
  if (!breakWhen) return false
  try {
    return firstFalse(breakWhen, withResult(context, scope, outcome), 'break_when') === undefined
  } catch (error) {
    outcomes.push(failedItem('break_when', error))
    return true
  }
}

interface Item {
  readonly vars: ReadonlyMap<string, unknown>
  readonly scope: HostScope
  readonly label: string
  /** Set if the item's variables or label cannot be evaluated. */
  readonly failure?: ItemOutcome
}

function prepare(context: TaskRun, scope: HostScope, items: readonly unknown[], index: number): Item {
  const { loopControl } = context.task
  const item = items[index]
  try {
    const vars = loopVariables(loopControl, items, index, scope)
    const itemScope = scope.extend([layerOf('loop-vars', vars)])
    const label = keywordValue('label', loopControl.label, itemScope) ?? labelOf(item)
    return { label, vars, scope: itemScope }
  } catch (error) {
    const label = labelOf(item)
    return {
      label,
      vars: new Map([['ansible_loop_var', loopControl.loopVar]]),
      scope,
      failure: failedItem(label, error),
    }
  }
}

/**
 * Evaluates the items of a loop. If that fails, for example because the loop reads the result of a skipped task, a false
 * `when` condition still skips the task, as in Ansible. That condition is returned as `falseCondition`.
 * @throws EvaluationError if the value is not a list, and UnknownError in check mode
 */
export function loopItems(
  { loop, keywords }: Pick<Task, 'loop' | 'keywords'>,
  scope: Scope,
): { readonly items: readonly unknown[]; readonly falseCondition?: Compiled } {
  try {
    return { items: listOf(loop!, scope) }
  } catch (error) {
    const falseCondition = findFalseCondition(keywords.when, scope)
    if (falseCondition) return { items: [], falseCondition }
    throw error
  }
}

/** Ignores evaluation errors, because a condition may need the loop item. The caller then reports the loop's own error. */
export function findFalseCondition(conditions: readonly Compiled[], scope: Scope): Compiled | undefined {
  try {
    return firstFalse(conditions, scope, 'when')
  } catch {
    return undefined
  }
}

function listOf(loop: Compiled, scope: Scope): readonly unknown[] {
  const value = loop.evaluate(scope)
  if (Array.isArray(value)) return value
  throw new EvaluationError(
    `'loop' must be a list, not ${describe(value)}`,
    loop.span,
    typeof value === 'object' && value !== null
      ? 'for a mapping: loop: <%= Object.entries(x) %>, or with_dict'
      : 'a single tag keeps its type: loop: <%= groups.agent %>',
  )
}

/**
 * Returns the label of an item in results: a string itself, an identifying field of a mapping, or its keys. The label is not
 * truncated here, because a truncated secret would escape redaction.
 */
function labelOf(item: unknown): string {
  if (typeof item === 'string') return item
  const text = describe(item)
  if (!text.startsWith('a ') || item === null || typeof item !== 'object') return text
  if (Array.isArray(item)) return `[${labelOf(item[0])}${item.length > 1 ? ', …' : ''}]`
  const { name, path, dest, key } = item as Readonly<Record<string, unknown>>
  return (
    [name, path, dest, key].find((value) => typeof value === 'string') ?? `{${Object.keys(item).join(', ')}}`
  )
}
