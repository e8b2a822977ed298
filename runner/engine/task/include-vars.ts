import { InputError } from '../../errors.js'
import { type Compiled, constant, EvaluationError, type Scope } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import { isMapping } from '../../expression/jinja/values/values.js'
import type { Control } from '../../modules/control/control.js'
import type { Variable } from '../../vars/layers.js'
import { mergeDeeply } from '../../vars/scope.js'
import { includeVariables } from '../host/host.js'
import { taskScope } from '../variables/scope.js'
import type { TaskRun } from './task-run.js'

/** Implements `include_vars`: loads the files' variables into the host and returns their paths. @throws ModuleFailure */
export function includeVars(
  context: TaskRun,
  args: Parameters<Control['includeVariables']>[0],
  scope: Scope,
  onValues?: Parameters<Control['includeVariables']>[1],
): readonly string[] {
  const { paths, vars } = context.variablesOf(args)
  const included: [string, Variable][] =
    args.name === undefined ? [...vars] : [[args.name, asLazyMapping(vars)]]
  const baseOf = (name: string): Compiled | undefined => {
    // The setting merges only with earlier includes here: each scope adds the definitions that it can see.
    if (context.batch.play.mergesMappings) return context.host.included.get(name)?.value
    const current = args.hash_behaviour === 'merge' ? scope.lookup(name) : undefined
    return current && constant(current.exact ?? current.value)
  }
  const merged = included.map(([name, each]): [string, Variable] => [name, mergedInto(baseOf(name), each)])
  includeVariables(context.host, merged)
  // The values may be secrets, so only a registered result has them.
  if (context.task.register)
    onValues?.(valuesOf(context.batch.play.mergesMappings ? included : merged, context))
  return paths
}

/** Evaluates the variables. Omits those that cannot be computed yet, or only with effects. */
function valuesOf(
  variables: readonly [string, Variable][],
  { run, batch, host, task, includes }: TaskRun,
): Record<string, unknown> {
  const effects = new ForbiddenEffects('volatile')
  const scope = taskScope({ ...run, effects }, batch, host, {
    layers: task.layers,
    includeLayers: includes,
    role: task.role,
  })
  return Object.fromEntries(
    variables.flatMap(([name, { value }]) => {
      const before = effects.count
      try {
        const result = value.evaluate(scope)
        // The mapping of `name` is lazy.
        const whole = isMapping(result) && !Object.isFrozen(result) ? { ...result } : result
        return effects.count === before ? [[name, whole]] : []
      } catch (error) {
        if (error instanceof EvaluationError || error instanceof InputError) return []
        throw error
      }
    }),
  )
}

/** Returns a variable whose value is deep-merged over `base`. */
function mergedInto(base: Compiled | undefined, variable: Variable): Variable {
  if (!base) return variable
  const { names, span } = variable.value
  const evaluate = (scope: Scope): unknown => {
    const value = variable.value.evaluate(scope)
    return isMapping(value) ? mergeDeeply(base.evaluate(scope), value) : value
  }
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
