import { constant } from '../../../expression/compiled.js'
import { validateArgumentSpecModule } from '../../../modules/control/validate-argument-spec.js'
import type { Layer } from '../../../vars/layers.js'
import type { IncludeSummary, Task } from '../../plays.js'
import type { ParseContext, Reader } from '../context.js'
import { noKeywords } from '../inherit.js'
import { roleFolder } from '../role/find.js'
import { type ShippedRole, shippedIncludes, shippedRoles } from './shipped-includes.js'

/**
 * Returns the summary of an include if loading it can be deferred. That requires that the include and all its roles are shipped,
 * and that no user variable references its variables, which could form a cycle.
 */
export function findSummary(
  task: Omit<Task, 'action'>,
  context: ParseContext,
  reader: Reader,
): IncludeSummary | undefined {
  const { deferral } = reader
  const { file, start } = task.span
  if (!deferral || task.keywords.when.length === 0 || !file.path.startsWith(deferral.root)) return undefined
  const include = shippedIncludes.get(`${file.path.slice(deferral.root.length)}:${start}`)
  if (!include) return undefined
  const roles = splitNames(include.roles)
  const isShipped = (role: string) => roleFolder(role, context, reader) === `${deferral.root}roles/${role}`
  if (!roles.every(isShipped)) return undefined
  const roleVariableNames = (kind: keyof ShippedRole) =>
    roles.flatMap((role) => splitNames(shippedRoles.get(role)?.[kind] ?? ''))
  const names = {
    sets: splitNames(include.sets),
    defines: [...splitNames(include.defines), ...roleVariableNames('defines')],
    uses: [...splitNames(include.uses), ...roleVariableNames('uses')],
    options: roleVariableNames('options'),
  }
  if ([...names.sets, ...names.defines].some(deferral.isNeeded)) return undefined
  return {
    task: summaryTask(task, names),
    secrets: roleVariableNames('secrets'),
  }
}

/** Creates a layer with placeholder values. Only the names matter, since cycles with user variables are already ruled out. */
function layerOf(names: readonly string[]): Layer {
  const placeholder = { value: constant(null), origin: { layer: 'role-vars' } } as const
  return { name: 'role-vars', vars: new Map(names.map((name) => [name, placeholder])) }
}

/** Splits a space-separated list of names from shipped-includes.ts. */
export const splitNames = (text: string): string[] => (text === '' ? [] : text.split(' '))

/** Creates a synthetic task that sets, uses and validates the same variables as the deferred tasks, for the plan checks. */
function summaryTask(
  { id, order, layers, role, span }: Omit<Task, 'action'>,
  {
    sets,
    defines,
    uses,
    options,
  }: Readonly<Record<'sets' | 'defines' | 'uses' | 'options', readonly string[]>>,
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
    layers: [...layers, layerOf(defines)],
    role,
    span,
    listen: [],
  }
}
