import { EvaluationError } from '../../expression/compiled.js'
import { createLimit, type Limit } from '../../limits.js'
import { dialectOf } from '../../playbook/dialect.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import type { Keywords, Meta, RoleInfo, Task } from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'
import type { HostScope } from '../../vars/scope.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import { taskScope } from '../variables/scope.js'
import type { Step } from './walk.js'

/** Returns the scope of a step, with its own variables and those of the enclosing includes. */
export function scopeOf(
  run: Run,
  batch: Batch,
  step: Step,
  { role, layers }: Pick<Task | Meta, 'role' | 'layers'>,
  host: HostRun,
): HostScope {
  return taskScope(run, batch, host, { role, layers, includeLayers: step.layers })
}

/** The fields of a task or meta action that are needed to evaluate `any_errors_fatal`. */
interface FatalSource {
  readonly keywords: Pick<Keywords, 'any_errors_fatal'>
  readonly role?: RoleInfo | undefined
  readonly layers: readonly Layer[]
}

/** Evaluates `any_errors_fatal` for a step that failed before its keywords were evaluated. */
export function evaluateFatal(
  run: Run,
  batch: Batch,
  step: Step,
  source: FatalSource,
  host: HostRun,
): boolean {
  const value = source.keywords.any_errors_fatal
  if (!value) return false
  try {
    return keywordValue('any_errors_fatal', value, scopeOf(run, batch, step, source, host)) ?? false
  } catch {
    return true
  }
}

/** Whether one host runs the step on behalf of all hosts. */
export function runsOnce(run: Run, batch: Batch, step: Step, host: HostRun): boolean {
  if (step.what.kind === 'meta') {
    const { action, span } = step.what
    const endsAll = action === 'end_play' || action === 'end_batch'
    return action === 'refresh_inventory' || (endsAll && dialectOf(span).endsPlayOnFirstHost)
  }
  if (step.what.kind === 'task' && step.what.action.kind === 'control' && step.what.action.module.once)
    return true
  const task = step.what.kind === 'include' ? step.what.task : step.what
  const value = task.keywords.run_once
  if (!value) return false
  try {
    return keywordValue('run_once', value, scopeOf(run, batch, step, task, host)) ?? false
  } catch {
    // The task evaluates `run_once` again on each host and reports the error there.
    return false
  }
}

/** Returns the concurrency limit for a task's `throttle`. All hosts share one limit per task. */
export function throttleOf(
  run: Run,
  batch: Batch,
  step: Step,
  host: HostRun,
  limits: Map<number, Limit>,
): Limit | undefined {
  const { what } = step
  if (what.kind !== 'task' || !what.keywords.throttle) return undefined
  const found = limits.get(what.id)
  if (found) return found
  const count = throttleCount(run, batch, step, what, host)
  if (!count) return undefined
  const limit = createLimit(Math.max(1, Math.floor(count)))
  limits.set(what.id, limit)
  return limit
}

/** Returns undefined for an invalid `throttle`. The task itself reports that error when it runs. */
function throttleCount(run: Run, batch: Batch, step: Step, task: Task, host: HostRun): number | undefined {
  const scope = scopeOf(run, batch, step, task, host)
  try {
    return keywordValue('throttle', task.keywords.throttle, scope)
  } catch (error) {
    if (error instanceof EvaluationError) return undefined
    throw error
  }
}
