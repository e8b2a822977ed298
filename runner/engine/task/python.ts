import type { Scope } from '../../expression/compiled.js'
import { moduleFactName } from '../../expression/jinja/module-facts.js'
import { localNames } from '../../inventory/inventory.js'
import { callModule } from '../../python/call.js'
import type { PythonModule } from '../../python/modules.js'
import { openHost, scopeOfTarget } from './connect.js'
import type { EffectiveKeywords } from './keywords.js'
import type { ItemOutcome, TaskRun } from './task-run.js'
import { UnknownError } from './unknown.js'

/**
 * Runs one item of a task with a Python module. These modules probe and apply in one call, and handle check mode themselves.
 * @throws ModuleFailure, HostError, ConnectError, EvaluationError, UnknownError
 */
export async function runPython(
  context: TaskRun,
  module: PythonModule,
  args: unknown,
  scope: Scope,
  effective: EffectiveKeywords,
): Promise<Omit<ItemOutcome, 'label' | 'effective'>> {
  const { run, title } = context
  run.trial?.abort()
  const host = await openHost(context, scope, effective, true)
  const interpreter = scopeOfTarget(context, scope, host.name).lookup('ansible_python_interpreter')?.value
  const { checkMode, diff, noLog } = effective
  const { status, fields, differences, facts } = await callModule(
    module,
    host,
    args as Record<string, unknown>,
    {
      checkMode,
      diff,
      noLog,
      interpreter: typeof interpreter === 'string' ? interpreter : undefined,
      isController: localNames.has(host.name) && !run.inventory.current.hosts.has(host.name),
      store: run.store,
      hide: (secrets) => run.redactor.add(secrets),
    },
  )
  if (run.options.check && status === 'skipped' && /does not support check mode/.test(String(fields.msg)))
    throw new UnknownError(title, `${module.python.name} has no check mode`)
  for (const name of Object.keys(facts ?? {}))
    if (/^(?:inventory|playbook)-/.test(scope.explain?.(name)?.winner.origin.layer ?? ''))
      run.emit({
        type: 'message',
        level: 'warning',
        text: `${host.name}: the fact ${name} does not replace the variable of the inventory, as it would in Ansible`,
      })
  if (run.options.check && checkMode && status === 'changed')
    context.host.planned.push({ task: title, provides: ['*'] })
  return {
    status,
    message: status === 'failed' || status === 'skipped' ? messageOf(fields.msg, status) : undefined,
    summary: [],
    differences,
    result: fields,
    // True even without `changed`: prefetched probes must not rely on a third-party module reporting changes correctly.
    applied: !checkMode,
    facts:
      facts &&
      Object.fromEntries(Object.entries(facts).map(([name, value]) => [moduleFactName(name), value])),
  }
}

const messageOf = (message: unknown, status: string): string =>
  typeof message === 'string' ? message : (JSON.stringify(message) ?? `the module says that it ${status}`)
