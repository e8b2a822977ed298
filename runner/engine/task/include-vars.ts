import type { Known, Scope } from '../../expression/compiled.js'
import type { Control } from '../../modules/control/control.js'
import type { Variable } from '../../vars/layers.js'
import { mergeDeeply } from '../../vars/scope.js'
import { includeVariables } from '../host/host.js'
import type { TaskRun } from './task-run.js'

/** Implements `include_vars`: loads the files' variables into the host and returns their paths. @throws ModuleFailure */
export function includeVars(
  context: TaskRun,
  args: Parameters<Control['includeVariables']>[0],
  scope: Scope,
): readonly string[] {
  const { paths, vars } = context.variablesOf(args)
  const included: [string, Variable][] =
    args.name === undefined ? [...vars] : [[args.name, asLazyMapping(vars)]]
  const merges = args.hash_behaviour ? args.hash_behaviour === 'merge' : context.batch.play.mergesMappings
  includeVariables(
    context.host,
    merges ? included.map(([name, each]) => [name, mergedInto(scope.lookup(name), each)]) : included,
  )
  return paths
}

/** Returns a variable whose value is deep-merged over the current value of the same name. */
function mergedInto(before: Known | undefined, variable: Variable): Variable {
  if (!before) return variable
  const { names, span } = variable.value
  const evaluate = (scope: Scope): unknown =>
    mergeDeeply(before.exact ?? before.value, variable.value.evaluate(scope))
  return { ...variable, value: { names, span, evaluate } }
}

/** Wraps the variables in one mapping whose entries are evaluated lazily. */
function asLazyMapping(vars: ReadonlyMap<string, Variable>): Variable {
  return {
    value: {
      names: new Set([...vars.values()].flatMap(({ value }) => [...value.names])),
      evaluate: (scope) => {
        const view = {}
        for (const [name, { value }] of vars)
          Object.defineProperty(view, name, { get: () => value.evaluate(scope), enumerable: true })
        return view
      },
    },
    origin: { layer: 'include-vars' },
  }
}
