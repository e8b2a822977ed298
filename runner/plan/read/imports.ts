import { dirname } from 'node:path'
import { constant } from '../../expression/compiled.js'
import { validateArgumentSpecModule } from '../../modules/control/validate-argument-spec.js'
import type { Span } from '../../source.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { toPlain } from '../../syntax/read.js'
import type { Layer } from '../../vars/layers.js'
import { variablesFromNode } from '../../vars/variables.js'
import type { Block, Included, PlanNode, RoleAsk, Task } from '../plays.js'
import { type ParseContext, type PlayParts, type Reader, staticContext } from './context.js'
import { onlyHandlers } from './include/handlers.js'
import { extendContext, inheritKeywords } from './inherit.js'
import { supported } from './keywords.js'
import { readRole } from './role/role.js'
import type { Role } from './role/types.js'
import { staticText } from './static-text.js'
import { checkKeys, nodeOf } from './structure.js'
import { readTaskFile } from './tasks.js'

/** A role that a task brings in: its name and the names of its files. */
export interface RoleImport {
  readonly names: Readonly<Record<string, string>>
  readonly span: Span
  /** Its variables hold in the play: from here on, or if it is imported, in all of it. */
  readonly isPublic: boolean
  readonly isImport: boolean
  /** Its argument spec is checked before its first task (`rolespec_validate`). */
  readonly isValidated: boolean
  readonly ask: RoleAsk
}

const nothing: Included = { children: [], exposes: [], secrets: [] }

/** `import_role` and `include_role`: the role's tasks; its handlers join those of the play. */
export function importRole(wanted: RoleImport, context: ParseContext, reader: Reader): Included {
  const { names, span, isPublic, isImport, isValidated, ask } = wanted
  const role = readRole(names.name!, span, context, reader, names)
  if (!role) return nothing
  const { nodes, roles } = readRoleTasks(role, ask, span, context, reader, isValidated)
  const { play } = context
  for (const [index, each] of roles.entries())
    addRoleHandlers(each, span, play, reader, roles.slice(0, index))
  const layers = isPublic ? roles.flatMap(ownVariables) : []
  const secrets = roles.flatMap((each) => each.spec?.secrets ?? [])
  for (const secret of secrets) play.secrets.add(secret)
  if (isImport) play.layers.push(...layers)
  return { children: nodes, exposes: isImport ? [] : layers, secrets }
}

export interface ReadRole {
  readonly nodes: PlanNode[]
  /** The role and its dependencies, in the order they run. */
  readonly roles: readonly Role[]
}

/** An entry of a play's `roles:` or of a role's dependencies: a name, or a mapping with `role` and its variables. */
export function readRoleEntry(
  node: Node,
  context: ParseContext,
  reader: Reader,
  dependents: readonly string[] = [],
): ReadRole {
  const mapping = node.kind === 'mapping' ? node : undefined
  const nameNode = mapping ? (nodeOf(mapping, 'role') ?? nodeOf(mapping, 'name')) : node
  const name = nameNode && staticText(nameNode, 'the name of a role', staticContext(context), reader)
  const dependent = dependents.at(-1)
  const near = dependent === undefined ? context : { ...context, role: { path: dependent } }
  const role = name ? readRole(name, nameNode.span, near, reader) : undefined
  if (!role) return { nodes: [], roles: [] }
  const params = mapping ? roleParameters(mapping, reader) : undefined
  if (mapping) checkKeys(mapping, 'role', reader, { has: (key) => params?.has(key) ?? false, names: [] })
  const inner = extendContext(context, {
    keywords: mapping
      ? inheritKeywords(mapping, context.keywords, reader, staticContext(context))
      : context.keywords,
    layers: params ? [...context.layers, { name: 'role-params', vars: params }] : context.layers,
  })
  const ask = { key: `${role.path} ${entryKey(node)}`, again: role.allowDuplicates }
  return readRoleTasks(role, ask, node.span, inner, reader, true, dependents)
}

/** Asks are the same with the same parameters, tags and conditions (Ansible's rule), and other keywords (tsplay's). */
function entryKey(node: Node): string {
  if (node.kind !== 'mapping') return '[]'
  const entries = node.entries
    .filter(({ key }) => key !== 'role' && key !== 'name')
    .map(({ key, value }) => [key, toPlain(value)] as const)
  return JSON.stringify(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}

/** Keys of a role entry that are no keywords are variables for it, as its `vars` are (Ansible's role parameters). */
function roleParameters(mapping: MappingNode, reader: Reader) {
  const vars = nodeOf(mapping, 'vars')
  const own = mapping.entries.filter(({ key }) => !supported.role.has(key) && key !== 'name')
  const entries = [...(vars?.kind === 'mapping' ? vars.entries : []), ...own]
  if (entries.length === 0) return undefined
  return variablesFromNode({ ...mapping, entries }, 'role-params', reader.report)
}

/** @param dependents the roles that led here through `dependencies` alone */
function readRoleTasks(
  role: Role,
  ask: RoleAsk,
  span: Span,
  context: ParseContext,
  reader: Reader,
  isValidated: boolean,
  dependents: readonly string[] = [],
): ReadRole {
  const chain = [...dependents, role.path]
  if (dependents.includes(role.path)) {
    reader.report({
      code: 'cycle',
      message: `role '${role.name}' depends on itself: ${chain.join(' → ')}`,
      span,
    })
    return { nodes: [], roles: [] }
  }
  const dependencies = role.dependencies.map((node) => readRoleEntry(node, context, reader, chain))
  const before = dependencies.flatMap((found) => found.roles)
  const inner = extendContext(context, {
    role: {
      name: role.name,
      path: role.path,
      parents: context.role ? [context.role, ...context.role.parents] : [],
      ask,
    },
    layers: withRoles(context.layers, [...before, role]),
    dir: role.tasks ? dirname(role.tasks) : role.path,
  })
  const order = reader.nextId()
  const block = [
    ...(isValidated ? specCheck(role, span, inner, reader) : []),
    ...(role.tasks ? readTaskFile(role.tasks, span, inner, reader) : []),
  ]
  const own: Block = { kind: 'block', order, span, block, rescue: [], always: [], ask }
  return { nodes: [...dependencies.flatMap((found) => found.nodes), own], roles: [...before, role] }
}

/** Nearer ones come later and win: an outer role's, those of the dependencies, the role's own. */
const ownVariables = (role: Role) => [role.defaults, role.vars]

/** A role that is included again keeps only its last place, which is the one that wins. */
function withRoles(outer: readonly Layer[], roles: readonly Role[]): Layer[] {
  const all = [...outer, ...roles.flatMap(ownVariables)]
  return all.filter(({ vars }, at) => all.findLastIndex((other) => other.vars === vars) === at)
}

/** The task that checks a role's variables before its first task, tagged `always` as Ansible does. */
function specCheck(role: Role, span: Span, inner: ParseContext, reader: Reader): Task[] {
  if (!role.spec || Object.keys(role.spec.options).length === 0) return []
  const id = reader.nextId()
  return [
    {
      kind: 'task',
      id,
      order: id,
      name: constant(`check the variables of ${role.name}`),
      action: {
        kind: 'control',
        module: validateArgumentSpecModule,
        args: constant({ argument_spec: role.spec.options }),
        argumentNames: ['argument_spec'],
        parts: [],
        conditions: {},
      },
      keywords: { ...inner.keywords, tags: [...inner.keywords.tags, 'always'] },
      loopControl: { loopVar: 'item' },
      notify: [],
      layers: inner.layers,
      role: inner.role,
      span,
      listen: [],
    },
  ]
}

/**
 * Handlers of a role, in the surroundings that the play's are in; each file is read once a play. They see the variables
 * of the roles that came in before it with it: its dependencies.
 */
export function addRoleHandlers(
  role: Role,
  span: Span,
  play: PlayParts,
  reader: Reader,
  before: readonly Role[] = [],
): void {
  if (!role.handlers || play.handlerFiles.has(role.handlers)) return
  play.handlerFiles.add(role.handlers)
  const context = play.context()
  const inner = extendContext(context, {
    role: { name: role.name, path: role.path, parents: [] },
    layers: withRoles(context.layers, [...before, role]),
    dir: dirname(role.handlers),
    handler: true,
  })
  const handlers = onlyHandlers(readTaskFile(role.handlers, span, inner, reader), reader)
  play.handlers.splice(play.roleHandlers, 0, ...handlers)
  play.roleHandlers += handlers.length
}
