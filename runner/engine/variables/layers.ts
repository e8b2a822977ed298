import { type Compiled, constant, omit } from '../../expression/index.js'
import { extraLayer } from '../../vars/extra.js'
import type { Layer, Variable } from '../../vars/layers.js'
import { environmentName } from '../../vars/magic.js'
import type { Run } from '../context.js'

/** Wraps plain data in a layer. The values are constants and are never evaluated as templates. */
export function layerOf(name: Layer['name'], values: ReadonlyMap<string, unknown>): Layer {
  const vars = new Map<string, Variable>()
  for (const [key, value] of values) vars.set(key, { value: constant(value), origin: { layer: name } })
  return { name, vars }
}

const extraVars = new WeakMap<ReadonlyMap<string, unknown>, Layer>()

export function extraVarsOf({ options }: Run): Layer {
  return extraVars.getOrInsertComputed(options.extraVars, extraLayer)
}

const environmentLayers = new WeakMap<readonly Compiled[], Layer>()

/** Exposes `environment` as a variable. It is evaluated lazily, so it can refer to a loop item. */
export function environmentLayer(environment: readonly Compiled[]): Layer {
  return environmentLayers.getOrInsertComputed(environment, newEnvironmentLayer)
}

function newEnvironmentLayer(environment: readonly Compiled[]): Layer {
  const value: Compiled = {
    names: new Set(environment.flatMap(({ names }) => [...names])),
    evaluate: (scope) => environment.flatMap((each) => each.evaluate(scope)).filter((each) => each !== omit),
  }
  return {
    name: 'command-line',
    vars: new Map([[environmentName, { value, origin: { layer: 'command-line' } }]]),
  }
}
