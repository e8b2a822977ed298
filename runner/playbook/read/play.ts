import { didYouMean } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import { mayBeAnsible } from '../../expression/language.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { asBoolean } from '../../syntax/read.js'
import { parseYamlData } from '../../syntax/yaml.js'
import type { Layer } from '../../vars/layers.js'
import { dialectOf } from '../dialect.js'
import {
  type Action,
  hostOrders,
  type Keywords,
  type Meta,
  type PlanNode,
  type Play,
  type PlayDefaults,
  strategies,
} from '../plays.js'
import { readAction } from './action.js'
import { lookUpModule } from './action-names.js'
import {
  type ParseContext,
  type PlayParts,
  type Reader,
  type RoleExports,
  readValue,
  staticContext,
} from './context.js'
import { addRoleHandlers, insertHandlers, readRoleEntry } from './imports.js'
import { onlyHandlers } from './include/handlers.js'
import { extendContext, inheritKeywords } from './inherit.js'
import { isShipped } from './language.js'
import { readPrompts } from './prompts.js'
import { addRolePlugins } from './python.js'
import { ownVariables } from './role/layers.js'
import type { Role } from './role/types.js'
import { isComputedEarly, staticKeyword } from './static-text.js'
import { checkKeys, collectionsOf, expectList, expectText, nodeOf } from './structure.js'
import { ownLayers, readTasks } from './tasks.js'
import { readVarsFiles } from './vars-files.js'

/** The tags, conditions and overriding variables that plays inherit from an `import_playbook`. */
export interface ImportContext {
  readonly keywords: Keywords
  readonly layers: readonly Layer[]
}

/** A parsed play, before it is associated with a playbook from the command line. */
export type ParsedPlay = Omit<Play, 'playbook'>

/** Parses one play of a playbook in `dir`, including everything that it imports. */
export function readPlay(
  written: MappingNode,
  dir: string,
  outer: ImportContext,
  reader: Reader,
): ParsedPlay | undefined {
  checkKeys(written, 'play', reader)
  const defaults = mayBeAnsible(written.span.file) ? reader.playDefaults : undefined
  const mapping = withDefaults(written, defaults?.keywords ?? {}, reader)
  const hosts = nodeOf(mapping, 'hosts')
  if (!hosts) {
    reader.report({ code: 'structure', message: "a play needs 'hosts'", span: mapping.span })
    return undefined
  }
  const playLayers = ownLayers(mapping, 'play-vars', reader)
  const files = readVarsFiles(nodeOf(mapping, 'vars_files'), dir, reader)
  const variableLayers = [...playLayers, ...files.layers, ...outer.layers]
  const parts: PlayParts = {
    context: () => context,
    known: variableLayers,
    layers: [],
    secrets: new Set(),
    handlers: [],
    roleHandlers: 0,
    handlerFiles: new Set(),
  }
  const known = { layers: variableLayers, playbookDir: dir }
  const context: ParseContext = {
    keywords: inheritKeywords(mapping, outer.keywords, reader, known),
    layers: [],
    dir,
    playbookDir: dir,
    collections: collectionsOf(mapping, reader),
    chain: [],
    handler: false,
    play: parts,
    exports: { layers: [], handlers: [] },
  }
  const { nodes, roles, roleHandlers, roleNames, imported } = readSections(mapping, context, reader)
  for (const [index, role] of roles.entries())
    if (role.dialect.exportsWithEachUse) insertHandlers(parts, roleHandlers[index]!)
    else addRoleHandlers(role, mapping.span, parts, reader)
  const keywords = dialectOf(mapping.span).exemptsHandlersFromImportConditions
    ? { ...context.keywords, when: [] }
    : context.keywords
  const handlers = readTasks(nodeOf(mapping, 'handlers'), { ...context, keywords, handler: true }, reader)
  parts.handlers.push(...onlyHandlers(handlers, reader), ...imported.flatMap((each) => each.handlers))
  const publicRoles = roles.filter((role) => !role.dialect.obeysPrivateRoleVars || !defaults?.hasPrivateRoles)
  const value = (key: string): Compiled | undefined => {
    const node = nodeOf(mapping, key)
    return node && readValue(node, reader)
  }
  return {
    name: value('name'),
    isShipped: isShipped(mapping.span.file.path, reader),
    hosts: readValue(hosts, reader),
    gatherFacts: readGathering(mapping, context, reader),
    serial: readSerial(nodeOf(mapping, 'serial'), reader),
    gathering: readGatheringAction(mapping, context.keywords, reader),
    strategy: readChoice('strategy', mapping, strategies, context, reader),
    order: readChoice('order', mapping, hostOrders, context, reader),
    maxFailPercentage: value('max_fail_percentage'),
    forceHandlers: value('force_handlers'),
    keywords: context.keywords,
    layers: [
      ...publicRoles.flatMap(ownVariables),
      ...imported.flatMap((each) => each.layers),
      // Of a role that is imported several times, the last import wins.
      ...[...new Set(parts.layers.toReversed())].reverse(),
      ...variableLayers,
    ],
    possibleValues: reader.possibleValues,
    mergesMappings: defaults?.mergesMappings,
    roleNames,
    varsFilesOfHosts: files.perHost,
    prompts: readPrompts(nodeOf(mapping, 'vars_prompt'), reader),
    nodes,
    handlers: parts.handlers,
    secrets: new Set([...roles.flatMap((role) => role.spec?.secrets ?? []), ...parts.secrets]),
    playbookDir: dir,
    span: mapping.span,
  }
}

/** Adds the default keywords that the play does not set. `module_defaults` is always added first, so both are merged. */
function withDefaults(play: MappingNode, keywords: PlayDefaults['keywords'], reader: Reader): MappingNode {
  if (Object.keys(keywords).length === 0) return play
  const defaults = parseYamlData(
    { path: 'ansible.cfg', text: JSON.stringify(keywords) },
    reader.report,
  ) as MappingNode
  const entries = defaults.entries.filter(({ key }) => key === 'module_defaults' || !nodeOf(play, key))
  return { ...play, entries: [...entries, ...play.entries] }
}

/** Parses the sections in Ansible's execution order: pre_tasks, flush, roles, tasks, flush, post_tasks, flush. */
function readSections(mapping: MappingNode, context: ParseContext, reader: Reader) {
  const flush = (): Meta => ({
    kind: 'meta',
    order: reader.nextId(),
    action: 'flush_handlers',
    keywords: {},
    when: [],
    tags: [],
    implicit: true,
    layers: [],
  })
  // Ansible loads the sections in this order, which determines the precedence of the roles that they import.
  const imported = new Map<string, RoleExports>([['roles', context.exports]])
  for (const key of ['pre_tasks', 'post_tasks', 'tasks']) imported.set(key, { layers: [], handlers: [] })
  const section = (key: string): PlanNode[] =>
    readTasks(nodeOf(mapping, key), extendContext(context, { exports: imported.get(key)! }), reader)
  if (nodeOf(mapping, 'pre_tasks')) addRolePlugins(mapping, context, reader)
  const before = [...section('pre_tasks'), flush()]
  const roles = expectList(nodeOf(mapping, 'roles'), "'roles'", reader).map((node) =>
    readRoleEntry(node, context, reader),
  )
  const main = [...roles.flatMap((role) => role.nodes), ...section('tasks'), flush()]
  const after = [...section('post_tasks'), flush()]
  const names = (pick: (found: readonly Role[]) => readonly Role[]): string[] =>
    roles.flatMap((entry) => pick(entry.roles).map((role) => role.name))
  return {
    nodes: [...before, ...main, ...after],
    roles: roles.flatMap((entry) => entry.roles),
    roleHandlers: roles.flatMap((entry) => entry.handlers),
    imported: [...imported.values()],
    roleNames: {
      named: names((found) => found.slice(-1)),
      dependencies: [...new Set(names((found) => found.slice(0, -1)))],
    },
  }
}

/** Parses `gather_facts`. The default, `smart`, gathers facts once per host and run; `true` gathers them again. */
function readGathering(mapping: MappingNode, context: ParseContext, reader: Reader): boolean | 'smart' {
  const node = nodeOf(mapping, 'gather_facts')
  if (node && dialectOf(node.span).computesStaticKeywords)
    return staticKeyword('gather_facts', node, staticContext(context), reader) ?? 'smart'
  return (node && asBoolean(node, "'gather_facts'", reader.report)) ?? 'smart'
}

/** The play keywords that are passed as arguments to the fact-gathering task. */
const gatheringKeys = ['gather_subset', 'gather_timeout', 'fact_path']

function readGatheringAction(mapping: MappingNode, keywords: Keywords, reader: Reader): Action {
  const entries = mapping.entries.filter(({ key }) => gatheringKeys.includes(key))
  const entry = { key: 'setup', keySpan: mapping.span, value: { ...mapping, entries } }
  const none: MappingNode = { ...mapping, entries: [] }
  return readAction(lookUpModule('setup', reader.library)!, entry, none, keywords.module_defaults, reader)
}

function readSerial(node: Node | undefined, reader: Reader): Compiled[] {
  if (!node) return []
  const isSizes = node.kind === 'sequence' && node.items.every(({ kind }) => kind !== 'sequence')
  return (isSizes ? node.items : [node]).map((item) => readValue(item, reader))
}

/** Parses a keyword whose value must be one of `known`. The first value is the default. */
function readChoice<T extends string>(
  key: 'order' | 'strategy',
  mapping: MappingNode,
  known: readonly T[],
  context: ParseContext,
  reader: Reader,
): T {
  const node = nodeOf(mapping, key)
  const text =
    node &&
    (isComputedEarly(node)
      ? staticKeyword(key, node, staticContext(context), reader)
      : expectText(node, `'${key}'`, reader))
  const found = known.find((word) => word === text)
  if (text !== undefined && !found) {
    const guess = didYouMean(text, known)
    reader.report({
      code: 'unsupported-key',
      message: `unknown ${key} '${text}'`,
      span: node!.span,
      hint: guess ? `did you mean '${guess}'?` : `supported: ${known.join(', ')}`,
    })
  }
  return found ?? known[0]!
}
