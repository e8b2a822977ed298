import { types } from 'node:util'
import type { AnyModule } from '../../modules/kit/module.js'
import type { Task } from '../../playbook/plays.js'
import type { Redactor } from '../../secrets/redact.js'
import { neverChanges } from '../task/keywords.js'
import type { StepRecord } from './records.js'

/** How a task ended on a host. */
export interface TaskEndState {
  readonly failed: boolean
  /** True if the host runs nothing further, because it is unreachable or its failure ends the play. */
  readonly isLast: boolean
  /** True if the run was interrupted while the task ran. */
  readonly isInterrupted: boolean
}

/** Whether the task is complete, so that a resumed run can skip it. An interrupted loop may have unprocessed items. */
export function isTaskComplete(
  task: Pick<Task, 'loop'>,
  { failed, isLast, isInterrupted }: TaskEndState,
): boolean {
  return !isLast && !(isInterrupted && (failed || task.loop !== undefined))
}

/** How a resumed run handles a completed task: restore its results, re-evaluate it silently, or run it again. */
export type ResumeMode = 'restore' | 'evaluate' | 'run'

/** Modules that only change the run's in-memory state and never contact a host. */
const inMemoryModules = new Set(['include_vars', 'add_host', 'group_by', 'set_stats', 'set_summary'])

/** Chooses a task's `ResumeMode`. Secrets are not recorded, so a task that set one repeats unless it may change the host. */
export function resumeModeOf(task: Task, { hidden }: Pick<StepRecord, 'hidden'>): ResumeMode {
  const { module, kind } = task.action
  if (inMemoryModules.has(module.name)) return 'evaluate'
  if (!hidden) return 'restore'
  if (module.name === 'set_fact') return 'evaluate'
  return kind === 'module' && !mayChange(task) ? 'run' : 'restore'
}

/** Whether a task can change its host. */
export function mayChange(task: Pick<Task, 'action' | 'changedWhen'>): boolean {
  const { action } = task
  return action.kind !== 'control' && !(action.module as AnyModule).neverChanges && !neverChanges(task)
}

/** Splits variables into the values that may be recorded and the names of the rest: secrets and non-JSON data. */
export function splitValues(
  redactor: Pick<Redactor, 'clean'>,
  task: Pick<Task, 'keywords'>,
  values: Readonly<Record<string, unknown>>,
): Pick<StepRecord, 'vars' | 'hidden'> {
  const { no_log: noLog } = task.keywords
  const isHidden = noLog !== undefined && noLog.constant?.value !== false
  const isKept = (value: unknown): boolean => !isHidden && isPlain(value) && redactor.clean(value) === value
  const kept: [string, unknown][] = []
  const hidden: string[] = []
  for (const [name, value] of Object.entries(values)) {
    if (isKept(value)) kept.push([name, value])
    else hidden.push(name)
  }
  return {
    ...(kept.length > 0 && { vars: Object.fromEntries(kept) }),
    ...(hidden.length > 0 && { hidden }),
  }
}

/** Whether the value survives a JSON round trip unchanged. */
function isPlain(value: unknown): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || types.isProxy(value)) return false
  if (Array.isArray(value)) return value.every(isPlain)
  const prototype = Object.getPrototypeOf(value)
  const isObject = prototype === null || prototype === Object.prototype
  return isObject && Object.values(value).every((each) => each === undefined || isPlain(each))
}
