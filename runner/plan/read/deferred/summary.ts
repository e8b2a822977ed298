import { constant } from '../../../expression/compiled.js'
import { validateArgumentSpecModule } from '../../../modules/control/validate-argument-spec.js'
import type { Layer } from '../../../vars/layers.js'
import type { IncludeSummary, Task } from '../../plays.js'
import type { ParseContext, Reader } from '../context.js'
import { noKeywords } from '../inherit.js'
import { roleFolder } from '../role/find.js'
import { type ShippedRole, shippedIncludes, shippedRoles } from './shipped-includes.js'

/**
 * What is known of an include, if it can be read later: it ships, all its roles are those that ship, and no variable of the user's
 * depends on its variables, which might go round in a circle.
 */
export function findSummary(
  task: Omit<Task, 'action'>,
  context: ParseContext,
  reader: Reader,
): IncludeSummary | undefined {
  const { deferral } = reader
  const { file, start } = task.span
  if (!deferral || task.keywords.when.length === 0 || !file.path.startsWith(deferral.root)) return undefined
  const known = shippedIncludes.get(`${file.path.slice(deferral.root.length)}:${start}`)
  if (!known) return undefined
  const roles = splitNames(known.roles)
  const isShipped = (role: string) => roleFolder(role, context, reader) === `${deferral.root}roles/${role}`
  if (!roles.every(isShipped)) return undefined
  const ofRoles = (kind: keyof ShippedRole) =>
    roles.flatMap((role) => splitNames(shippedRoles.get(role)?.[kind] ?? ''))
  const names = {
    sets: splitNames(known.sets),
    defines: [...splitNames(known.defines), ...ofRoles('defines')],
    uses: [...splitNames(known.uses), ...ofRoles('uses')],
    options: ofRoles('options'),
  }
  if ([...names.sets, ...names.defines].some(deferral.isNeeded)) return undefined
  return {
    task: summaryTask(task, names),
    secrets: ofRoles('secrets'),
  }
}

/** Only the names count: that their values depend on none of the user's has been looked up. */
function layerOf(names: readonly string[]): Layer {
  const unread = { value: constant(null), origin: { layer: 'role-vars' } } as const
  return { name: 'role-vars', vars: new Map(names.map((name) => [name, unread])) }
}

/** The names in a text of shipped-includes.ts. */
export const splitNames = (text: string): string[] => (text === '' ? [] : text.split(' '))

/** One task that sets, uses and checks the variables of all those that were not read: the checks of the plan take it for them. */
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
