import { setTimeout as delay } from 'node:timers/promises'
import { types } from 'node:util'
import type { HostTaskResult, ItemResult, PredictedTask, TaskStatus } from '../../events.js'
import { type Compiled, constant, type Scope } from '../../expression/compiled.js'
import { givesFacts } from '../../modules/facts/groups.js'
import { dialectOf } from '../../playbook/dialect.js'
import { defaultRetries, keywordValue } from '../../playbook/keyword-values.js'
import type { HostScope } from '../../vars/scope.js'
import { createHostRun, type HostRun, isUnreachableOrLocked, setVariable, updateHost } from '../host/host.js'
import { mayChange } from '../resume/rules.js'
import { taskScope, varsFilesOf } from '../variables/scope.js'
import { censor, explainHidden, noLogPlaceholder } from './hidden.js'
import { beginItem, failedItem, prefetchItem, skippedByCondition } from './item.js'
import { type EffectiveKeywords, firstFalse, type Notification } from './keywords.js'
import { findFalseCondition, prefetchLoop, runLoop } from './loop.js'
import { predictedTask } from './predicted.js'
import { problemFields } from './problems.js'
import { hideOutcome } from './redact.js'
import { hasChanged, registeredValue, withResult } from './registered.js'
import { retryReason } from './retry-reason.js'
import { maskShipped } from './shipped-output.js'
import type { Attempt, ItemOutcome, TaskRun } from './task-run.js'
import { UnknownError } from './unknown.js'

/** The outcome of a task on a host, with the evaluated keywords that the strategy needs. */
export interface TaskOutcome {
  readonly result: HostTaskResult
  /** The result for display. With `no_log`, it contains no arguments or output. */
  readonly shown: HostTaskResult
  readonly effective: EffectiveKeywords | undefined
  /** True if the host was changed or may have been. */
  readonly applied: boolean
  /** True if a module reports a change that is not only predicted. */
  readonly hasRealChange: boolean
  /** The names of the changed files. Undefined if anything else on the host may have changed. */
  readonly wrote?: readonly string[] | undefined
  /** The `notify` names that were evaluated for each item. */
  readonly notifies: readonly Notification[]
  readonly predicted?: PredictedTask | undefined
}

/** Runs a task on one host, including all loop items, and registers the result. Rejects only on a bug. */
export async function runTask(context: TaskRun): Promise<TaskOutcome> {
  const started = performance.now()
  const { run, host } = context
  const outcomes = await allItems(context)
  const effective = outcomes.find((outcome) => outcome.effective)?.effective
  const status = overallStatus(outcomes)
  const noLog = outcomes.some((outcome) => outcome.effective?.noLog ?? isHidden(context))
  storeResults(context, outcomes, status)
  const ignores = ({ effective: own }: ItemOutcome): boolean =>
    status === 'failed' ? (own?.ignoreErrors ?? ignoresErrors(context)) : (own?.ignoreUnreachable ?? false)
  const isIgnored =
    (status === 'failed' || status === 'unreachable') &&
    outcomes.filter((each) => each.status === status).every(ignores)
  const result: HostTaskResult = {
    host: host.name,
    delegate: effective?.delegate,
    status,
    ignored: isIgnored,
    ...(effective?.runOnce && context.task.isShipped && { once: true }),
    items: outcomes.map((outcome) => publicItem(context, outcome)),
    durationMs: performance.now() - started,
  }
  const shown = noLog
    ? censor(context.task, result, outcomes)
    : context.task.isShipped
      ? maskShipped(result)
      : result
  if (noLog)
    for (const [at, outcome] of outcomes.entries())
      hideOutcome(run.redactor, outcome, shown.items[at]!.message)
  const applied = outcomes.some((outcome) => outcome.applied)
  const written = outcomes.filter((outcome) => outcome.applied).map(({ wrote }) => wrote)
  const wrote = written.every((names) => names !== undefined) ? written.flat() : undefined
  const notifies = outcomes.flatMap((outcome) => outcome.notifies ?? outcome.effective?.notifies ?? [])
  const hasRealChange = outcomes.some(
    (each) => each.applied && each.effective?.checkMode === false && hasChanged(each),
  )
  const predicted = run.options.predicts
    ? predictedTask(context.task, outcomes, noLog, () => scopeOfTask(context))
    : undefined
  return { result, shown, effective, applied, hasRealChange, wrote, notifies, predicted }
}

/** Evaluates `ignore_errors` for a task that failed in its `when` or `loop`, before its keywords were evaluated. */
function ignoresErrors(context: TaskRun): boolean {
  try {
    const value = context.task.keywords.ignore_errors
    return keywordValue('ignore_errors', value, scopeOfTask(context)) ?? false
  } catch {
    return false
  }
}

/** Evaluates `no_log` for an item that was skipped or failed before its keywords were evaluated. Hides it if in doubt. */
function isHidden(context: TaskRun): boolean {
  const value = context.task.keywords.no_log
  try {
    return value !== undefined && keywordValue('no_log', value, scopeOfTask(context)) === true
  } catch {
    return true
  }
}

/** Returns the scope in which a task's keywords and arguments are evaluated. */
export function scopeOfTask({ run, batch, host, task, includes }: TaskRun): HostScope {
  return taskScope(run, batch, host, {
    role: task.role,
    layers: task.layers,
    includeLayers: includes,
    file: task.span.file.path,
    environment: task.keywords.environment,
    remoteUser: task.keywords.remote_user,
  })
}

async function allItems(context: TaskRun): Promise<ItemOutcome[]> {
  const { task, run, batch, host, skipResult } = context
  const { problem } = varsFilesOf(run, batch, host)
  if (problem) return [failedItem(undefined, problem)]
  if (skipResult) return [skipResult]
  const scope = scopeOfTask(context)
  try {
    if (!task.loop) return [await runWithRetries(context, scope, undefined)]
    return await runLoop(context, scope, {
      scopeIn: scopeOfTask,
      applyConditions: (itemScope, outcome) => applyConditions(context, itemScope, outcome),
      repeat: (itemScope, label) => runWithRetries(context, itemScope, label),
    })
  } catch (error) {
    return [failedItem(undefined, error)]
  }
}

/** Prefetches an upcoming task, including the items of its loop. */
export async function beginTask(context: TaskRun, scope: HostScope): Promise<Attempt> {
  if (!context.task.loop) return prefetchItem(context, scope, undefined)
  const items = prefetchLoop(context, scope)
  return { items, finish: () => Promise.reject(new Error('a loop is finished item by item')) }
}

/** Runs one item, retrying according to `until`, `retries` and `delay`. Ansible's defaults are 3 retries and 5 seconds. */
async function runWithRetries(
  context: TaskRun,
  itemScope: HostScope,
  label: string | undefined,
): Promise<ItemOutcome> {
  const { task, run, host, stop } = context
  let retries = task.until ? defaultRetries : 0
  let delayMs: number
  try {
    retries = keywordValue('retries', task.retries, itemScope) ?? retries
    delayMs = 1000 * (keywordValue('delay', task.delay, itemScope) ?? 5)
  } catch (error) {
    const condition = findFalseCondition(task.keywords.when, itemScope)
    return condition ? { ...skippedByCondition(condition), label } : failedItem(label, error)
  }
  // Ansible ignores `until` with `retries: 0`. JavaScript checks it once, so that a timeout of 0 does not disable a guard.
  const repeats =
    retries > 0 || (task.until !== undefined && !dialectOf(task.span).ignoresUntilWithoutRetries)
  const retriesPredictions = !run.options.check && dialectOf(task.span).retriesPredictions
  for (let attempt = 1; ; attempt++) {
    const finished = await (await prefetchedOrNew(context, itemScope, label)).finish()
    // Conditions such as `changed_when` may read `attempts`.
    const counted = retries > 0 ? withAttempts(finished, attempt) : finished
    const outcome = await applyConditions(context, itemScope, counted)
    if (!repeats || outcome.status === 'skipped' || isUnreachableOrLocked(outcome.status)) return outcome
    let unmet: Compiled | undefined
    try {
      // A predicted change has no result for `until` to check.
      if (task.until && (retriesPredictions || !outcome.predicted))
        unmet = firstFalse(task.until, withResult(context, itemScope, outcome), 'until')
    } catch (error) {
      return { ...failedItem(outcome.label, error), effective: outcome.effective }
    }
    const done = task.until ? unmet === undefined : outcome.status !== 'failed'
    if (done || (outcome.effective?.checkMode && !retriesPredictions)) return outcome
    if (attempt > retries) return giveUp(context, isFatal(context, finished) ? finished : outcome, retries)
    run.emit({
      type: 'retrying',
      task: { id: task.id, name: context.title, module: task.action.module.name, at: '', handler: false },
      host: host.name,
      left: retries - attempt + 1,
      delayMs,
      message: outcome.effective?.noLog
        ? hiddenRetryReason(context, outcome)
        : retryReason(outcome, task.isShipped ? undefined : unmet, context.title),
    })
    await delay(delayMs, undefined, { signal: stop }).catch(() => undefined)
    if (stop.aborted) return { ...outcome, status: 'failed', ...ownReason('interrupted') }
  }
}

/** Ends an item whose retries have run out. If it has `failed_when`, that alone decides whether it fails, as in Ansible. */
function giveUp({ task }: TaskRun, outcome: ItemOutcome, retries: number): ItemOutcome {
  const result = { ...outcome.result, attempts: Math.max(1, retries), changed: hasChanged(outcome) }
  if (outcome.status === 'failed') return { ...outcome, result }
  if (task.failedWhen) return { ...outcome, result, exhausted: true }
  const reason = ownReason(`\`until\` is still false after ${retries + 1} attempts`)
  return { ...outcome, ...reason, status: 'failed', result }
}

/** Whether a failure stays one when the retries run out, whatever `failed_when` says. In Ansible, a timeout does too. */
const isFatal = ({ task }: TaskRun, { status, unevaluated, result }: ItemOutcome): boolean =>
  status === 'failed' &&
  (unevaluated === true || ('timedout' in result && dialectOf(task.span).limitsFailedWhen))

/** A reason that contains no values. */
const ownReason = (message: string) => ({ message, safeMessage: message })

const hiddenRetryReason = ({ task }: TaskRun, outcome: ItemOutcome): string =>
  outcome.status === 'failed' ? explainHidden(task, outcome).message! : noLogPlaceholder

const withAttempts = (outcome: ItemOutcome, attempts: number): ItemOutcome => ({
  ...outcome,
  result: { ...outcome.result, attempts },
})

/** Returns the prefetched attempt, or starts a new one if there is none or it failed. */
async function prefetchedOrNew(
  context: TaskRun,
  scope: HostScope,
  label: string | undefined,
): Promise<Attempt> {
  // Await only if there is an attempt. Otherwise, this task's script must be sent before those of later tasks.
  const prefetched = context.begun && (await context.begun)
  return prefetched && !prefetched.failed ? prefetched : beginItem(context, scope, label)
}

/**
 * Applies `failed_when` and `changed_when`. A task whose change an interrupted run may have applied is reported as changed,
 * so that its handlers and the tasks that depend on its result still run.
 */
async function applyConditions(
  context: TaskRun,
  scope: HostScope,
  outcome: ItemOutcome,
): Promise<ItemOutcome> {
  const evaluated = await evaluateStatus(context, scope, outcome)
  if (!context.mayHaveChanged || evaluated.status !== 'ok' || !mayChange(context.task)) return evaluated
  return {
    ...evaluated,
    status: 'changed',
    summary: ['the interrupted run may have changed this'],
  }
}

/** Evaluates `failed_when` and `changed_when` against the module's result. */
async function evaluateStatus(
  context: TaskRun,
  scope: HostScope,
  outcome: ItemOutcome,
): Promise<ItemOutcome> {
  const { changedWhen, failedWhen } = context.task
  if ((!changedWhen && !failedWhen) || !['ok', 'changed', 'failed'].includes(outcome.status)) return outcome
  if (outcome.unevaluated && dialectOf(context.task.span).limitsFailedWhen) return outcome
  try {
    const outcomeScope = withResult(context, scope, outcome)
    const failed = failedWhen
      ? firstFalse(failedWhen, outcomeScope, 'failed_when') === undefined
      : outcome.status === 'failed'
    const changed = changedWhen
      ? (evaluateChangedWhen(changedWhen, outcomeScope, failed) ?? hasChanged(outcome))
      : hasChanged(outcome)
    const result = failedWhen ? { ...outcome.result, failed_when_result: failed } : outcome.result
    if (failed) {
      const reason = failedWhen && outcome.message === undefined && ownReason('`failed_when` is true')
      return { ...outcome, ...reason, status: 'failed', result: { ...result, changed } }
    }
    const { message: _, safeMessage: _safe, ...clean } = outcome
    const reasons = outcome.status === 'failed' ? undefined : outcome.reasons
    return { ...clean, reasons, result, status: changed ? 'changed' : 'ok' }
  } catch (error) {
    return { ...failedItem(outcome.label, error), applied: outcome.applied, effective: outcome.effective }
  }
}

/** Evaluates `changed_when`. Errors are ignored for a failed task, whose result may lack the fields that it reads. */
function evaluateChangedWhen(
  conditions: readonly Compiled[],
  scope: Scope,
  failed: boolean,
): boolean | undefined {
  try {
    return firstFalse(conditions, scope, 'changed_when') === undefined
  } catch (error) {
    if (failed) return undefined
    throw error
  }
}

function storeResults(context: TaskRun, outcomes: readonly ItemOutcome[], status: TaskStatus): void {
  const { task, host } = context
  for (const outcome of outcomes) {
    const owner = factsOwner(context, outcome.effective)
    for (const [name, value] of Object.entries(outcome.facts ?? {})) setVariable(owner, name, constant(value))
    const facts = outcome.result.facts
    if (givesFacts(task.action.module.name) && facts && typeof facts === 'object')
      mergeFacts(owner, facts, outcome.result.gather_subset)
    if (outcome.status === 'unknown') {
      const cause = outcome.dependsOn ?? context.title
      // A task such as `debug` changes no host, so later tasks name what it depends on.
      host.planned.push({ task: task.action.kind === 'control' ? cause : context.title, provides: ['*'] })
      if (task.action.module.name === 'set_fact')
        for (const name of task.action.argumentNames) setVariable(owner, name, unknownValue(cause))
    }
  }
  if (!task.register) return
  const values = outcomes.map((outcome) => registeredValue(context, outcome))
  setVariable(host, task.register, constant(task.loop ? loopResult(values, outcomes, status) : values[0]))
}

/** Merges new facts into those gathered earlier, as Ansible does. */
function mergeFacts(host: HostRun, facts: object, groups: unknown): void {
  updateHost(host, { facts: { ...host.facts, ...facts } })
  if (Array.isArray(groups)) for (const group of groups) host.factGroups.add(group)
}

/** Returns the host that receives a task's facts: the delegate with `delegate_facts`, otherwise the task's host. */
function factsOwner({ run, host }: TaskRun, effective: EffectiveKeywords | undefined): HostRun {
  const name = effective?.delegateFacts ? effective.delegate : undefined
  if (name === undefined || name === host.name) return host
  run.trial?.abort()
  return run.hosts.getOrInsertComputed(name, createHostRun)
}

function unknownValue(reason: string): Compiled {
  return {
    names: new Set(),
    evaluate: () => {
      throw new UnknownError(reason)
    },
  }
}

export const loopMessages: Partial<Record<TaskStatus, string>> = {
  failed: 'One or more items failed',
  skipped: 'All items skipped',
}

/** Returns the value that `register` stores for a loop. As in Ansible, the items are under `results`. */
function loopResult(values: readonly unknown[], outcomes: readonly ItemOutcome[], status: TaskStatus) {
  const failed = status === 'failed' || outcomes.some(({ exhausted }) => exhausted)
  const result = {
    results: values,
    changed: outcomes.some(hasChanged),
    failed,
    skipped: status === 'skipped',
    msg: loopMessages[failed ? 'failed' : status] ?? 'All items completed',
    ...(outcomes.length === 0 && { skipped_reason: 'No items in the list' }),
  }
  // Expressions pass a proxy through untouched, which keeps the unknown fields inside it unknown.
  return values.some((value) => types.isProxy(value)) ? new Proxy(result, {}) : result
}

/** Combines the statuses of a task's items. The worst one wins, and the task is skipped only if every item was. */
function overallStatus(outcomes: readonly ItemOutcome[]): TaskStatus {
  const order: readonly TaskStatus[] = ['locked', 'unreachable', 'failed', 'changed', 'unknown', 'ok']
  return order.find((status) => outcomes.some((outcome) => outcome.status === status)) ?? 'skipped'
}

/** Returns the reported fields of an item. Differences are included only if the command line or the task enables diff. */
function publicItem(context: TaskRun, outcome: ItemOutcome): ItemResult {
  const { label, status, message, hint, summary, says, result, effective } = outcome
  const differences = effective?.diff ? outcome.differences : []
  const item = { label, status, message, hint, summary, differences, says, result }
  if (!outcome.reasons && !outcome.failedIn) return item
  const scopeOf = (name = ''): HostScope =>
    scopeOfTask({ ...context, host: context.run.hosts.get(name) ?? context.host })
  return { ...item, ...problemFields(context, outcome, scopeOf) }
}
