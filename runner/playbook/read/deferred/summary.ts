import { constant } from '../../../expression/compiled.js'
import { validateArgumentSpecModule } from '../../../modules/control/validate-argument-spec.js'
import type { Layer, Variable } from '../../../vars/layers.js'
import type { IncludeSummary, Play, Task } from '../../plays.js'
import type { Reader } from '../context.js'
import { noKeywords } from '../inherit.js'
import { type ShippedInclude, type ShippedRole, shippedIncludes, shippedRoles } from './shipped-includes.js'

/**
 * Identifies an include. Its content depends on the possible values, because they decide conditions while it is loaded.
 * Only names count: a shipped role decides nothing by a mapping, such as the request of a playbook.
 */
export const includeKey = (path: string, start: number, values: Play['possibleValues']): string =>
  `${path}:${start} ${[...(values ?? [])].filter(([, each]) => typeof each[0] === 'string').join(' ')}`

/**
 * Returns the summary of an include if loading it can be deferred. That requires that the include is shipped,
 * and that no user variable references its variables, which could form a cycle.
 */
export function findSummary(
  task: Omit<Task, 'action'>,
  { deferral, possibleValues, usedRoles }: Reader,
): (IncludeSummary & Pick<ShippedInclude, 'imports'>) | undefined {
  const { file, start } = task.span
  if (!deferral || !file.path.startsWith(deferral.root)) return undefined
  const include = shippedIncludes.get(
    includeKey(file.path.slice(deferral.root.length), start, possibleValues),
  )
  if (!include) return undefined
  const roles = splitNames(include.roles).flatMap((role) => shippedRoles.get(role) ?? [])
  const layers = [include, ...roles].map(layerOf)
  const sets = splitNames(include.sets)
  const isDefined = (name: string) => sets.includes(name) || layers.some(({ vars }) => vars.has(name))
  if (deferral.neededNames.some(isDefined)) return undefined
  for (const role of splitNames(include.roles)) usedRoles.add(`${deferral.root}roles/${role}`)
  const options = splitNames(include.options)
  return {
    task: summaryTask(task, layers, { sets, uses: splitNames(include.uses), options }),
    changesInventory: include.changesInventory,
    modules: splitNames(include.modules),
    secrets: roles.flatMap((role) => splitNames(role.secrets)),
    imports: include.imports,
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
