import { RefusedValueError } from '../../expression/compiled.js'
import { dialectOf } from '../../playbook/dialect.js'
import type { Task } from '../../playbook/plays.js'
import { isNoAnswer } from '../../transport/transport.js'
import type { HostScope } from '../../vars/scope.js'
import { isUnreachableOrLocked } from '../host/host.js'
import { layerOf } from '../variables/layers.js'
import type { ItemOutcome, TaskRun } from './task-run.js'
import { partlyKnown } from './unknown.js'

/** Adds the registered result to a scope, for conditions such as `until` and `failed_when`. */
export function withResult(context: TaskRun, scope: HostScope, outcome: ItemOutcome): HostScope {
  const { register } = context.task
  if (!register) return scope
  return scope.extend([layerOf('set-fact', new Map([[register, registeredValue(context, outcome)]]))])
}

/** Whether the item changed the host. A failed item, such as a command that ran, reports this in its `changed` field. */
export function hasChanged({ status, result }: ItemOutcome): boolean {
  return status === 'changed' || (status === 'failed' && result.changed === true)
}

/** Returns the value that `register` stores for one item. In check mode, the fields that applying would set are unknown. */
export function registeredValue(context: TaskRun, outcome: ItemOutcome): unknown {
  const { task, title } = context
  const flags = {
    changed: hasChanged(outcome),
    failed: outcome.status === 'failed' || outcome.exhausted === true,
    ...optionalFlags(task, {
      skipped: outcome.status === 'skipped',
      unreachable: isUnreachableOrLocked(outcome.status),
    }),
    ...(isNoAnswer(outcome.connectError) && !dialectOf(task.span).hasAnsibleResults && { no_answer: true }),
  }
  if (outcome.status === 'unknown') return partlyKnown(itemOf(task, outcome), outcome.dependsOn ?? title)
  // Playbooks use `check_mode: true` in a real run to read a module's prediction.
  if (outcome.predicted && context.run.options.check && !('resultIsPlan' in task.action.module))
    return partlyKnown({ ...itemOf(task, outcome), ...flags }, title)
  const fields: Record<string, unknown> = { ...outcome.result, ...flags }
  return fields.truncated === true && 'stdout_lines' in fields ? withoutCutOutput(fields, title) : fields
}

/** Refuses to give cut output, which would look complete. */
function withoutCutOutput(fields: Readonly<Record<string, unknown>>, title: string): unknown {
  return new Proxy(fields, {
    get(target, key) {
      if (/^std(?:out|err)(?:_lines)?$/.test(String(key)))
        throw new RefusedValueError(
          `${String(key)} of '${title}' cannot be read, because its output is too long, and was cut: write it to a file`,
        )
      return Reflect.get(target, key)
    },
  })
}

/** Returns the loop item field, which is known even if the result is not. */
function itemOf({ loop, loopControl: { loopVar } }: Task, { result }: ItemOutcome): Record<string, unknown> {
  return loop ? { [loopVar]: result[loopVar] } : {}
}

/** Omits false flags in Jinja files, because Ansible playbooks test `result.skipped is defined`. */
function optionalFlags(
  { span }: Pick<Task, 'span'>,
  flags: Readonly<Record<string, boolean>>,
): Readonly<Record<string, boolean>> {
  return dialectOf(span).hasAnsibleResults
    ? Object.fromEntries(Object.entries(flags).filter(([, isOn]) => isOn))
    : flags
}
