import { constant } from '../../../expression/compiled.js'
import { validateArgumentSpecModule } from '../../../modules/control/validate-argument-spec.js'
import type { Layer, Variable } from '../../../vars/layers.js'
import type { IncludeSummary, Task } from '../../plays.js'
import type { Deferral } from '../context.js'
import { noKeywords } from '../inherit.js'
import { type ShippedRole, shippedIncludes, shippedRoles } from './shipped-includes.js'

/**
 * Returns the summary of an include if loading it can be deferred. That requires that the include is shipped,
 * and that no user variable references its variables, which could form a cycle.
 */
export function findSummary(
  task: Omit<Task, 'action'>,
  deferral: Deferral | undefined,
): IncludeSummary | undefined {
  const { file, start } = task.span
  if (!deferral || !file.path.startsWith(deferral.root)) return undefined
  const include = shippedIncludes.get(`${file.path.slice(deferral.root.length)}:${start}`)
  if (!include) return undefined
  const roles = splitNames(include.roles)
  const parts = [include, ...roles.flatMap((role) => shippedRoles.get(role) ?? [])]
  const layers = parts.map(layerOf)
  const sets = splitNames(include.sets)
  const isDefined = (name: string) => sets.includes(name) || layers.some(({ vars }) => vars.has(name))
  if (deferral.neededNames.some(isDefined)) return undefined
  const namesOfRoles = (kind: keyof ShippedRole) =>
    roles.flatMap((role) => splitNames(shippedRoles.get(role)?.[kind] ?? ''))
  const options = namesOfRoles('options')
  return {
    task: summaryTask(task, layers, { sets, uses: splitNames(include.uses), options }),
    changesInventory: include.changesInventory,
    secrets: namesOfRoles('secrets'),
  }
}

type Variables = Pick<ShippedRole, 'defines' | 'uses'>

const placeholderLayers = new WeakMap<Variables, Layer>()

/**
 * Returns a layer with placeholder values. Only the names matter, since cycles with user variables are already ruled out.
 * An unnamed variable holds the references. All includes of a role share its layer, so that each play checks it once.
 */
function layerOf(variables: Variables): Layer {
  const known = placeholderLayers.get(variables)
  if (known) return known
  const origin = { layer: 'role-vars' } as const
  const placeholder: Variable = { value: constant(null), origin }
  const vars = new Map(splitNames(variables.defines).map((name) => [name, placeholder]))
  vars.set('', { value: { names: new Set(splitNames(variables.uses)), evaluate: () => undefined }, origin })
  const layer = { name: origin.layer, vars }
  placeholderLayers.set(variables, layer)
  return layer
}

/** Splits a space-separated list of names from shipped-includes.ts. */
export const splitNames = (text: string): string[] => (text === '' ? [] : text.split(' '))

/** Creates a synthetic task that sets, uses and validates the same variables as the deferred tasks, for the plan checks. */
function summaryTask(
  { id, order, layers, role, span }: Omit<Task, 'action'>,
  added: readonly Layer[],
  { sets, uses, options }: Readonly<Record<'sets' | 'uses' | 'options', readonly string[]>>,
): Task {
  return {
    kind: 'task',
    id,
    order,
    action: {
      kind: 'control',
      module: validateArgumentSpecModule,
      args: constant({ argument_spec: Object.fromEntries(options.map((name) => [name, {}])) }),
      argumentNames: [],
      parts: [{ names: new Set(uses), evaluate: () => undefined, span }],
      conditions: {},
    },
    keywords: noKeywords,
    loopControl: { loopVar: 'item' },
    notify: [],
    produces: sets,
    layers: [...layers, ...added],
    role,
    span,
    listen: [],
  }
}
