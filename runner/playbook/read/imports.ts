import { dirname } from 'node:path'
import { constant } from '../../expression/compiled.js'
import { validateArgumentSpecModule } from '../../modules/control/validate-argument-spec.js'
import type { Span } from '../../source.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { toPlain } from '../../syntax/read.js'
import type { Layer } from '../../vars/layers.js'
import { variablesFromNode } from '../../vars/variables.js'
import { dialectOf } from '../dialect.js'
import type { Block, Handler, Included, PlanNode, RoleInvocation, Task } from '../plays.js'
import { type ParseContext, type PlayParts, type Reader, staticContext } from './context.js'
import { onlyHandlers } from './include/handlers.js'
import { extendContext, inheritKeywords } from './inherit.js'
import { supported } from './keywords.js'
import { decided } from './possible-values.js'
import { ansibleLayers, ownVariables, type RoleUse, withRoles } from './role/layers.js'
import { readRole } from './role/role.js'
import type { Role } from './role/types.js'
import { staticText } from './static-text.js'
import { checkKeys, nodeOf } from './structure.js'
import { ownLayers, readTaskFile } from './tasks.js'

/** A role that a task imports or includes. `names` has the role's name and its `…_from` files. */
export interface RoleImport {
  readonly names: Readonly<Record<string, string>>
  readonly span: Span
  /** Whether the role's variables are visible in the play: after the include, or throughout the play for an import. */
  readonly isPublic: boolean
  readonly isImport: boolean
  /** Whether the argument spec is validated before the first task (`rolespec_validate`). */
  readonly isValidated: boolean
  readonly ask: RoleInvocation
  readonly vars: Layer | undefined
}

const emptyInclude: Included = { children: [], exposes: [], secrets: [] }

/** Loads a role for `import_role` or `include_role`. Returns its tasks and registers its handlers. */
export function importRole(wanted: RoleImport, context: ParseContext, reader: Reader): Included {
  const { names, span, isPublic, isImport, isValidated, ask, vars } = wanted
  const role = readRole(names.name!, span, context, reader, names)
  if (!role) return emptyInclude
  const { play, exports } = context
  const use = { role, vars: vars && { ...vars, name: 'role-vars' as const } }
  const { nodes, roles, handlers } = readRoleTasks(use, ask, span, context, reader, isValidated)
  for (const [index, each] of roles.entries())
    if (each.dialect.exportsWithEachUse) exports.handlers.push(...handlers[index]!)
    else addRoleHandlers(each, span, play, reader, roles.slice(0, index))
  const layers = isPublic ? roles.flatMap(ownVariables) : []
  const secrets = roles.flatMap((each) => each.spec?.secrets ?? [])
  for (const secret of secrets) play.secrets.add(secret)
  if (role.dialect.exportsWithEachUse) exports.layers.push(...layers)
  else if (isImport) play.layers.push(...layers)
  return { children: nodes, exposes: isImport || role.dialect.exportsWithEachUse ? [] : layers, secrets }
}

/** Adds the variables of a role and its dependencies to the play, as `import_role` does, without loading any task. */
export function exposeRole(
  names: RoleImport['names'],
  span: Span,
  context: ParseContext,
  reader: Reader,
): void {
  const flags = { isPublic: true, isImport: true, isValidated: false }
  const wanted = { names, span, ...flags, ask: { key: '', again: true }, vars: undefined }
  importRole(wanted, context, { ...reader, skipsTasks: true })
}

export interface ReadRole {
  readonly nodes: PlanNode[]
  /** The role and its dependencies, in execution order. */
  readonly roles: readonly Role[]
  /** The handlers of each entry in `roles`, with this invocation's variables and keywords. Empty for JavaScript roles. */
  readonly handlers: readonly (readonly Handler[])[]
}

const noRole: ReadRole = { nodes: [], roles: [], handlers: [] }

/** Loads an entry of a play's `roles` or a role's `dependencies`: a name, or a mapping with `role` and variables. */
export function readRoleEntry(
  written: Node,
  context: ParseContext,
  reader: Reader,
  dependents: readonly string[] = [],
): ReadRole {
  // Without a condition that is always true, the entry counts as a duplicate of one without `when`.
  const node = written.kind === 'mapping' ? decided(written, reader) : written
  if (!node) return noRole
  const mapping = node.kind === 'mapping' ? node : undefined
  const nameNode = mapping ? (nodeOf(mapping, 'role') ?? nodeOf(mapping, 'name')) : node
  const name = nameNode && staticText(nameNode, 'the name of a role', staticContext(context), reader)
  const dependent = dependents.at(-1)
  const searchContext = dependent === undefined ? context : { ...context, role: { path: dependent } }
  const role = name ? readRole(name, nameNode.span, searchContext, reader) : undefined
  if (!role) return noRole
  const params = mapping && roleParameters(mapping, !role.dialect.hasAnsiblePrecedence, reader)
  if (mapping) checkKeys(mapping, 'role', reader, { has: (key) => params?.vars.has(key) ?? false, names: [] })
  const [vars] = mapping && role.dialect.hasAnsiblePrecedence ? ownLayers(mapping, 'role-vars', reader) : []
  const inner = extendContext(context, {
    keywords: mapping
      ? inheritKeywords(mapping, context.keywords, reader, staticContext(context))
      : context.keywords,
    layers: params ? [...context.layers, params] : context.layers,
  })
  const invocation = {
    key: `${role.path} ${entryKey(node, role.dialect.mergesSimilarRoleEntries && dialectOf(node.span).mergesSimilarRoleEntries)}`,
    again: role.allowDuplicates,
  }
  return readRoleTasks(
    { role, vars, parameters: params },
    invocation,
    node.span,
    inner,
    reader,
    true,
    dependents,
  )
}

/** Returns the key for detecting duplicate entries. In Jinja, `tags`, `when` and `vars` are the only keywords that count. */
function entryKey(node: Node, isAnsible: boolean): string {
  if (node.kind !== 'mapping') return '[]'
  const entries = node.entries
    .filter(({ key }) => key !== 'role' && key !== 'name')
    .filter(({ key }) => !isAnsible || !supported.role.has(key) || /^(tags|when|vars)$/.test(key))
    .map(({ key, value }) => [key, toPlain(value)] as const)
  return JSON.stringify(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}

/** Returns a role entry's parameters: all keys that are not keywords and, for a JavaScript role, its `vars`. */
function roleParameters(mapping: MappingNode, withVars: boolean, reader: Reader): Layer | undefined {
  const vars = withVars ? nodeOf(mapping, 'vars') : undefined
  const paramEntries = mapping.entries.filter(({ key }) => !supported.role.has(key) && key !== 'name')
  const entries = [...(vars?.kind === 'mapping' ? vars.entries : []), ...paramEntries]
  if (entries.length === 0) return undefined
  return {
    name: 'role-params',
    vars: variablesFromNode({ ...mapping, entries }, 'role-params', reader.report),
  }
}

/** @param dependents the chain of roles that reached this one only through `dependencies`, for detecting cycles */
function readRoleTasks(
  use: RoleUse,
  invocation: RoleInvocation,
  span: Span,
  context: ParseContext,
  reader: Reader,
  isValidated: boolean,
  dependents: readonly string[] = [],
): ReadRole {
  const { role } = use
  const { roles: parents = [] } = context
  const chain = [...dependents, role.path]
  if (dependents.includes(role.path)) {
    reader.report({
      code: 'cycle',
      message: `role '${role.name}' depends on itself: ${chain.join(' → ')}`,
      span,
    })
    return noRole
  }
  const roleContext = extendContext(context, { roles: [...parents, use] })
  const dependencies = role.dependencies.map((node) => readRoleEntry(node, roleContext, reader, chain))
  const before = dependencies.flatMap((found) => found.roles)
  const inner = extendContext(roleContext, {
    role: {
      name: role.name,
      path: role.path,
      dialect: role.dialect,
      collections: role.collections,
      parents: context.role ? [context.role, ...context.role.parents] : [],
      ask: invocation,
    },
    layers: role.dialect.hasAnsiblePrecedence
      ? ansibleLayers(context.layers, parents, before, use)
      : withRoles(context.layers, [...before, role]),
    dir: role.tasks ? dirname(role.tasks) : role.path,
  })
  const order = reader.nextId()
  const block = [
    ...(isValidated ? specCheck(role, span, inner, reader) : []),
    ...(role.tasks && !reader.skipsTasks ? readTaskFile(role.tasks, span, inner, reader) : []),
  ]
  const roleBlock: Block = { kind: 'block', order, span, block, rescue: [], always: [], ask: invocation }
  const handlers = role.dialect.exportsWithEachUse ? readHandlers(role, span, inner, reader) : []
  return {
    nodes: [...dependencies.flatMap((found) => found.nodes), roleBlock],
    roles: [...before, role],
    handlers: [...dependencies.flatMap((found) => found.handlers), handlers],
  }
}

/** Returns the task that validates a role's variables before its first task. As in Ansible, it is tagged `always`. */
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

function readHandlers({ handlers }: Role, span: Span, context: ParseContext, reader: Reader): Handler[] {
  if (!handlers) return []
  const inner = extendContext(context, { dir: dirname(handlers), handler: true, chain: [] })
  return onlyHandlers(readTaskFile(handlers, span, inner, reader), reader)
}

/**
 * Adds the handlers of a JavaScript role to the play, loading each file only once. They are parsed in the play-level context,
 * and can also use the variables of the role's dependencies (`before`).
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
    role: { name: role.name, path: role.path, dialect: role.dialect, parents: [] },
    layers: withRoles(context.layers, [...before, role]),
  })
  insertHandlers(play, readHandlers(role, span, inner, reader))
}

/** Inserts role handlers before the play's own handlers. */
export function insertHandlers(play: PlayParts, handlers: readonly Handler[]): void {
  play.handlers.splice(play.roleHandlers, 0, ...handlers)
  play.roleHandlers += handlers.length
}
