import type { TaskInfo } from '../../events.js'
import type { Compiled } from '../../expression/compiled.js'
import type { Task } from '../../playbook/plays.js'
import { formatPosition } from '../../source.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import { titleOf } from '../task/keywords.js'
import { scopeOf } from './step-keywords.js'
import type { Step } from './walk.js'

/** Describes a step for the reporters, given the hosts that are about to run it. */
export function describeStep(run: Run, batch: Batch, step: Step, hosts: readonly HostRun[]): TaskInfo {
  const task =
    step.what.kind === 'meta' ? undefined : step.what.kind === 'include' ? step.what.task : step.what
  if (!task) return { id: 0, name: 'meta', module: 'meta', at: '', handler: false }
  const { module, parts, argumentNames } = task.action
  const file = argumentNames.findIndex((name) => name === 'file' || name === 'dir')
  const included =
    step.what.kind === 'include' ? parts[0] : module.name === 'include_vars' ? parts[file] : undefined
  return {
    id: task.id,
    name: titleFor(run, batch, step, task, task.name, hosts) ?? module.name,
    module: module.name,
    includes: titleFor(run, batch, step, task, included, hosts),
    role: task.role?.name,
    at: formatPosition(task.span),
    handler: step.handler,
    ...(task.isShipped && { shipped: true }),
  }
}

/** Renders a task name. Only the first and last host are sampled to detect a name that differs between hosts. */
export function titleFor(
  run: Run,
  batch: Batch,
  step: Step,
  task: Task,
  name: Compiled | undefined,
  hosts: readonly HostRun[],
): string | undefined {
  if (!name) return undefined
  if (name.constant) return String(name.constant.value)
  const sample = new Set([hosts[0]!, hosts.at(-1)!])
  const scopes = [...sample].map((host) => scopeOf(run, batch, step, task, host))
  return titleOf(name, scopes, task.keywords.no_log)
}
