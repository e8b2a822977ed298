import { InputError, isSystemError, systemErrorText, systemReason } from '../../errors.js'
import { type Compiled, EvaluationError, ProblemError, type Scope } from '../../expression/compiled.js'
import { mayBeAnsible } from '../../expression/language.js'
import { toAnsibleResult } from '../../modules/kit/ansible-result.js'
import { expandHomes } from '../../modules/kit/homes.js'
import { withHostPaths } from '../../modules/kit/host-paths.js'
import {
  type AnyModule,
  type ApplyHost,
  HostError,
  ModuleFailure,
  type ResultFields,
} from '../../modules/kit/module.js'
import { dialectOf } from '../../playbook/dialect.js'
import { isPythonModule } from '../../python/modules.js'
import { formatPosition } from '../../source.js'
import { ConnectError } from '../../transport/transport.js'
import type { Applier } from './applier.js'
import { backgroundOf, inBackground, withAsyncLimit } from './background.js'
import { openHost } from './connect.js'
import { runControl } from './control.js'
import { namesOf, writtenNames } from './files.js'
import { rememberData, watchController } from './hidden.js'
import { conditionText, type EffectiveKeywords, evaluateKeywords, firstFalse } from './keywords.js'
import {
  applyOrPredict,
  InvalidArguments,
  type Planned,
  planModule,
  predictInRealRun,
  validateFor,
} from './module.js'
import { runPython } from './python.js'
import type { Attempt, ItemOutcome, TaskRun } from './task-run.js'
import { unknownCause } from './unknown.js'

/** Evaluates one item's condition, keywords and arguments, then probes and diffs. Read-only, so it can be prefetched. */
export async function beginItem(context: TaskRun, scope: Scope, label: string | undefined): Promise<Attempt> {
  let effective: EffectiveKeywords | undefined
  let unevaluated = true
  try {
    const skipped = firstFalse(context.task.keywords.when, scope, 'when')
    if (skipped) return finishedAttempt(skippedItem(label, conditionText(skipped)))
    effective = evaluateKeywords(context.task, scope, context.run.options)
    effective = withAsyncLimit(effective, context.task, scope)
    if (effective.runOnce) rejectRunOnce(context)
    const { action } = context.task
    const values = rememberData(effective, action.args.evaluate(scope))
    unevaluated = false
    if (action.kind === 'control')
      return deferredAttempt(runControl.bind(null, context, action, values, scope), effective, label)
    const unpredicted = effective.checkMode ? skippedResult(context, values) : undefined
    if (unpredicted) return finishedAttempt(skippedInCheckMode(label, effective, unpredicted))
    if (action.module.probeHasEffects) context.run.effects.before('effect')
    if (isPythonModule(action.module))
      return deferredAttempt(runPython.bind(null, context, action.module, values, scope), effective, label)
    const background = backgroundOf(context.task, scope)
    const host = await openHost(context, scope, effective, background !== undefined)
    const homes = effective.delegate === undefined ? context.host.homes : new Map()
    const { file } = context.task.span
    // Await in both branches, so that the probes of different tasks are sent in task order.
    const resolvedValues = await (mayBeAnsible(file) ? withHostPaths(action.module, values, host) : values)
    const args = validateFor(
      action,
      await expandHomes(resolvedValues, host, homes),
      dialectOf({ file }).convertsArguments,
    )
    const controller = watchController(effective, context.controllerFor(scope))
    const found = await planModule(action.module, args, host, controller)
    const foregroundApplier = context.run.appliers.for(effective.checkMode, context.task)
    const applier =
      foregroundApplier && background
        ? inBackground(foregroundApplier, background, found, context.kill)
        : foregroundApplier
    // A job with `poll: 0` has no result yet.
    const planned = foregroundApplier && background?.poll === 0 ? { ...found, fields: {} } : found
    return moduleAttempt(context, action.module, { planned, host, applier }, effective, label)
  } catch (error) {
    // Everything above is read-only, so nothing was applied.
    return finishedAttempt({ ...failedItem(label, error), applied: false, unevaluated, effective }, true)
  }
}

/** Runs `beginItem` in advance. If the item needs an impure call, the attempt is marked as failed so that it is redone. */
export async function prefetchItem(
  context: TaskRun,
  scope: Scope,
  label: string | undefined,
): Promise<Attempt> {
  const attempt = await beginItem(context, scope, label)
  return context.run.effects.count === 0 ? attempt : { ...attempt, failed: true }
}

// Many attempts stay in memory at once. Each kind has a separate factory, so its closure retains only the values it needs.

function finishedAttempt(outcome: ItemOutcome, failed = false): Attempt {
  const { effective } = outcome
  const finish = async (): Promise<ItemOutcome> => outcome
  return failed ? { effective, finish, failed } : { effective, finish, filesRead: [] }
}

/** Creates the attempt for an item without a probe. All of its work is deferred to `finish`. */
function deferredAttempt(
  work: (effective: EffectiveKeywords) => Promise<ItemOutcome>,
  effective: EffectiveKeywords,
  label: string | undefined,
): Attempt {
  const finish = async (): Promise<ItemOutcome> => ({ ...(await work(effective)), label, effective })
  return { effective, finish: () => catchItemErrors(label, effective, finish) }
}

/** A planned change, its target host and its applier (undefined in check mode). */
interface PendingChange {
  readonly planned: Planned
  readonly host: ApplyHost
  readonly applier: Applier | undefined
}

function moduleAttempt(
  context: TaskRun,
  module: AnyModule,
  { planned, host, applier }: PendingChange,
  effective: EffectiveKeywords,
  label: string | undefined,
): Attempt {
  const finish = async (): Promise<ItemOutcome> => {
    const outcome =
      applier || context.run.options.check
        ? await applyOrPredict(module, planned, host, applier, context.host.planned)
        : await predictInRealRun(module, planned, host, context.host.planned)
    const { status, message, summary, differences } = outcome
    const changed = status === 'changed'
    // Ansible playbooks read `rc` and `stdout` of a predicted command.
    const lacksOutput =
      changed && !applier && !context.run.options.check && commandModules.includes(module.name)
    const fields = lacksOutput ? { ...noOutput, ...outcome.fields } : outcome.fields
    if (changed && planned.change && !applier)
      context.host.planned.push({ task: context.title, provides: planned.change.provides ?? [] })
    const isApplied = changed && applier !== undefined
    // No object spread here: large runs create many of these objects, and V8 builds a plain literal several times faster.
    return {
      label,
      status,
      message,
      summary,
      differences,
      result: dialectOf(context.task.span).hasAnsibleResults
        ? toAnsibleResult(module, fields, differences, effective.diff)
        : fields,
      applied: isApplied,
      wrote: isApplied ? namesWrittenBy(module, planned) : undefined,
      predicted: changed && applier === undefined,
      planned: context.run.options.predicts ? planned : undefined,
      effective,
    }
  }
  const filesRead = planned.filesRead && namesOf(planned.filesRead)
  return {
    effective,
    filesRead,
    waits: planned.change?.waits !== undefined,
    finish: () => catchItemErrors(label, effective, finish),
  }
}

/** Returns the names of the files that a change writes, or undefined if it may change anything else. */
function namesWrittenBy(module: AnyModule, { change }: Planned): readonly string[] | undefined {
  return change && writtenNames(module.filesWritten?.(change))
}

/** Rejects `run_once` outside the linear strategy. The plan check misses templated values and dynamic includes. */
function rejectRunOnce({ batch, task }: TaskRun): void {
  const { strategy } = batch.play
  if (strategy === 'linear') return
  throw new EvaluationError(
    `'run_once' cannot be used with 'strategy: ${strategy}', because hosts do not wait for each other`,
    task.keywords.run_once?.span,
  )
}

async function catchItemErrors(
  label: string | undefined,
  effective: EffectiveKeywords | undefined,
  work: () => Promise<ItemOutcome>,
): Promise<ItemOutcome> {
  try {
    return await work()
  } catch (error) {
    const failed = failedItem(label, error)
    const isTaskTimeout =
      error instanceof HostError && error.kind === 'timedOut' && effective?.timeoutMs !== undefined
    const result = isTaskTimeout
      ? { ...failed.result, timedout: { period: effective.timeoutMs! / 1000 } }
      : failed.result
    return { ...failed, result, effective }
  }
}

/** Returns the outcome of a task that a false condition skips. */
export function skippedByCondition(condition: Compiled): ItemOutcome {
  return skippedItem(undefined, conditionText(condition))
}

export function skippedItem(label: string | undefined, condition: string): ItemOutcome {
  return {
    label,
    status: 'skipped',
    message: `\`when\` is false: ${condition}`,
    summary: [],
    differences: [],
    result: { skipped: true, skip_reason: 'Conditional result was False', false_condition: condition },
    applied: false,
  }
}

/**
 * Converts an error into an unknown (check mode), locked, unreachable or failed outcome. Unexpected error types are bugs and
 * are rethrown. `applied` is true because a change may be half done, so later items must be probed again.
 */
export function failedItem(label: string | undefined, error: unknown): ItemOutcome {
  const base = { label, summary: [], differences: [], applied: true }
  const unknown = unknownCause(error)
  if (unknown)
    return {
      ...base,
      status: 'unknown',
      message: unknown.message,
      dependsOn: unknown.dependsOn,
      result: { unknown_because: unknown.because },
    }
  // A become error means that the host is reachable, so `rescue` and `ignore_errors` apply, as in Ansible.
  if (error instanceof ConnectError && error.code === 'become')
    return {
      ...base,
      status: 'failed',
      message: error.message,
      safeMessage: error.message,
      failedIn: 'connection',
      connectError: error.code,
      hint: error.hint,
      result: { msg: error.message },
    }
  if (error instanceof ConnectError || (error instanceof HostError && error.kind === 'lost'))
    return {
      ...base,
      status: error instanceof ConnectError && error.code === 'locked' ? 'locked' : 'unreachable',
      message: error.message,
      hint: error instanceof ConnectError ? error.hint : undefined,
      failedIn: 'connection',
      connectError: error instanceof ConnectError ? error.code : 'closed',
      result: { unreachable: true, msg: error.message },
    }
  if (error instanceof ProblemError) return failedItem(label, new ModuleFailure(error.problems))
  if (error instanceof ModuleFailure)
    return {
      ...base,
      status: 'failed',
      message: error.message,
      hint: error.hint,
      reasons: error.problems,
      problemCode: error.problemCode,
      failedIn: error instanceof InvalidArguments ? undefined : 'module',
      result: { msg: error.message, ...error.fields },
    }
  if (error instanceof HostError)
    return {
      ...base,
      status: 'failed',
      message: error.message,
      safeMessage: error.message,
      result: { msg: error.message },
    }
  // An error in a controller file that is read at run time. Fail the task, as exit code 1 promises that nothing changed.
  if (error instanceof InputError) {
    const { message, hint, span } = error.diagnostics[0]!
    const safeMessage = `${span ? formatPosition(span) : 'a file of the controller'} has an error`
    return { ...base, status: 'failed', message, safeMessage, hint, result: { msg: message } }
  }
  if (error instanceof EvaluationError) {
    const message = error.span ? `${formatPosition(error.span)}: ${error.message}` : error.message
    const safeMessage = withoutValues(error)
    return { ...base, status: 'failed', message, safeMessage, hint: error.hint, result: { msg: message } }
  }
  if (isSystemError(error)) {
    const failure = failedItem(label, new ModuleFailure(systemErrorText(error)).coded('local-file'))
    return { ...failure, safeMessage: `on the controller: ${systemReason(error)}` }
  }
  throw error
}

/** Describes an evaluation error by its position. The name of an undefined variable is shown if the file spells it out. */
function withoutValues({ message, span }: EvaluationError): string {
  if (!span) return 'an expression cannot be evaluated'
  const [, name] = /^nothing defines the variable (\w+)$/.exec(message) ?? []
  const isNamed = name !== undefined && span.file.text.slice(span.start, span.end).includes(name)
  return `${formatPosition(span)}: ${isNamed ? message : 'the expression cannot be evaluated'}`
}

const commandModules = ['command', 'shell', 'script']
const modulesWithoutCheckMode = ['fetch', 'tempfile', 'uri', 'wait_for', 'wait_for_connection']

/**
 * Returns the result fields of a task that `check_mode: true` skips in a real run, as in Ansible. Reporting it as changed
 * would trigger handlers.
 */
function skippedResult({ run, task }: TaskRun, values: unknown): ResultFields | undefined {
  if (run.options.check || !dialectOf(task.span).skipsUncheckableModules) return undefined
  const { name } = task.action.module
  if (modulesWithoutCheckMode.includes(name)) return {}
  const { creates, removes } = values as ResultFields
  return commandModules.includes(name) && !creates && !removes ? noOutput : undefined
}

const noOutput = { rc: 0, stdout: '', stderr: '', stdout_lines: [], stderr_lines: [] }

function skippedInCheckMode(
  label: string | undefined,
  effective: EffectiveKeywords,
  fields: ResultFields,
): ItemOutcome {
  const message = 'not run: check_mode is true'
  return {
    ...skippedItem(label, message),
    message,
    result: { skipped: true, msg: message, ...fields },
    effective,
  }
}
