import { dirname } from 'node:path'
import type { Report } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import { mayBeAnsible } from '../../expression/language.js'
import { addHostModule } from '../../modules/control/add-host.js'
import type { Span } from '../../source.js'
import { reportingMemo } from '../../syntax/memo.js'
import type { MappingEntry, MappingNode, Node } from '../../syntax/node.js'
import { asMapping } from '../../syntax/read.js'
import { parseYaml } from '../../syntax/yaml.js'
import type { Layer } from '../../vars/layers.js'
import { variablesFromNode } from '../../vars/variables.js'
import { type Action, type Meta, metaActions, type PlanNode, type Task } from '../plays.js'
import { readAction } from './action.js'
import { actionNames, directives, lookUpModule, shortName } from './action-names.js'
import { computedModule, expandAction, isAction } from './action-words.js'
import { checkAsync } from './async.js'
import {
  type ParseContext,
  type Reader,
  readConditions,
  readValue,
  recordErrors,
  staticContext,
} from './context.js'
import { includedNames } from './include-vars.js'
import { extendContext, inheritKeywords } from './inherit.js'
import { supported } from './keywords.js'
import { detectFileLanguage, isShipped, useAsJinja } from './language.js'
import { readLoop, readLoopControl } from './loop.js'
import { checkFunctions, deferMissing, lenientReader, withShortLoopNames } from './missing.js'
import { withPython } from './python.js'
import { checkSource } from './search.js'
import {
  checkFields,
  checkKeys,
  collectionsOf,
  expectList,
  expectText,
  nodeOf,
  variableName,
} from './structure.js'

/** Parses a list of tasks and blocks. */
export function readTasks(node: Node | undefined, context: ParseContext, reader: Reader): PlanNode[] {
  return expectList(node, 'tasks', reader).flatMap((item) => {
    const mapping = asMapping(item, 'a task', reader.report)
    return mapping ? readTaskOrBlock(mapping, context, reader) : []
  })
}

/** Loads a task file, and reports an error if it imports itself. */
export function readTaskFile(path: string, span: Span, context: ParseContext, reader: Reader): PlanNode[] {
  if (context.chain.includes(path)) {
    const chain = [...context.chain.slice(context.chain.indexOf(path)), path].join(' → ')
    reader.report({ code: 'cycle', message: `the file imports itself: ${chain}`, span })
    return []
  }
  const file = reader.files.read(path)
  if (!file) {
    reader.report({ code: 'missing-file', message: `the file of tasks does not exist: ${path}`, span })
    return []
  }
  // A role may include a task file of another role, whose language can differ.
  const isRoleFile = ['tasks', 'handlers'].some((folder) =>
    path.startsWith(`${context.role?.path}/${folder}/`),
  )
  if (!isRoleFile) detectFileLanguage(file, reader, span.file)
  else if (context.role!.dialect.hasJinjaSyntax) useAsJinja(file, reader)
  const node = parseYaml(file, reader.report)
  return node
    ? readTasks(node, extendContext(context, { dir: dirname(path), chain: [...context.chain, path] }), reader)
    : []
}

function readTaskOrBlock(written: MappingNode, context: ParseContext, outer: Reader): PlanNode[] {
  if (nodeOf(written, 'block')) return [readBlock(written, context, outer)]
  const { reader, errors } = recordErrors(withPython(written, context, outer))
  const mapping = deferMissing(withShortLoopNames(written), context, reader)
  const place = context.handler ? 'handler' : 'task'
  checkKeys(mapping, place, reader, actionNames(reader.library))
  const found = actionEntry(mapping, reader)
  if (found && computedModule(found)) return outer.readDirective('action', found, mapping, context, outer)
  const { action, mapping: task } = found
    ? expandAction(found, mapping, reader)
    : { action: undefined, mapping }
  const name = action ? shortName(action.key) : ''
  if (action && name !== 'meta' && directives.has(name))
    return outer.readDirective(name, action, task, context, outer)
  const node = action && (name === 'meta' ? readMeta : readTask)(action, task, context, reader)
  if (node) return [node]
  // Never drop a task from the plan without reporting an error.
  if (errors.length === 0)
    outer.report({ code: 'structure', message: 'this task has no module', span: mapping.span })
  return []
}

/** Returns the entry that names the task's module, and reports an error if there are several. */
function actionEntry(mapping: MappingNode, reader: Reader): MappingEntry | undefined {
  const found = mapping.entries.filter(
    ({ key }) => isAction(key) || (actionNames(reader.library).has(key) && !supported.task.has(key)),
  )
  const [first, second] = found
  if (second)
    reader.report({
      code: 'structure',
      message: `a task has one module, this one has two: '${first!.key}' and '${second.key}'`,
      span: second.keySpan,
    })
  return second ? undefined : first
}

function readBlock(mapping: MappingNode, outer: ParseContext, reader: Reader): PlanNode {
  checkKeys(mapping, 'block', reader)
  const context = extendContext(outer, {
    keywords: inheritKeywords(mapping, outer.keywords, reader, staticContext(outer)),
    layers: withOwnLayers(outer.layers, mapping, 'block-vars', reader),
    collections: [...collectionsOf(mapping, reader), ...(outer.collections ?? [])],
  })
  const order = reader.nextId()
  return {
    kind: 'block',
    order,
    span: mapping.span,
    block: readTasks(nodeOf(mapping, 'block'), context, reader),
    rescue: readTasks(nodeOf(mapping, 'rescue'), { ...context, isConditional: true }, reader),
    always: readTasks(nodeOf(mapping, 'always'), context, reader),
  }
}

type VarsLayer = 'play-vars' | 'role-vars' | 'block-vars' | 'task-vars' | 'include-params'

/** Parses the `vars` of a mapping into a layer. */
export function ownLayers(mapping: MappingNode, layer: VarsLayer, reader: Reader): Layer[] {
  const vars = nodeOf(mapping, 'vars')
  const node = vars && asMapping(vars, "'vars'", reader.report)
  return node ? [{ name: layer, vars: variablesFromNode(node, layer, reader.report) }] : []
}

/** Appends the mapping's `vars` to the inherited layers. Most tasks have none, and share the inherited array. */
function withOwnLayers(
  outer: readonly Layer[],
  mapping: MappingNode,
  layer: VarsLayer,
  reader: Reader,
): readonly Layer[] {
  const addedLayers = ownLayers(mapping, layer, reader)
  return addedLayers.length > 0 ? [...outer, ...addedLayers] : outer
}

/** Caches actions by module and task node. Only `module_defaults` and Python module lookup make an action depend on its context. */
const actionsByModule = new WeakMap<object, ReturnType<typeof reportingMemo<MappingNode, Action>>>()

const actionOf: typeof readAction = (found, entry, mapping, defaults, reader) => {
  const read = (report: Report) => readAction(found, entry, mapping, defaults, { ...reader, report })
  const skipsCache = defaults.has(found.module.name) || reader.library.replaced !== undefined
  if (skipsCache) return read(reader.report)
  const actions = actionsByModule.getOrInsertComputed(found.module, () =>
    reportingMemo(({ span }) => span.file),
  )
  return actions(mapping, reader.report, read)
}

function readTask(
  entry: MappingEntry,
  mapping: MappingNode,
  context: ParseContext,
  reader: Reader,
): Task | undefined {
  const found = lookUpModule(entry.key, reader.library)
  const frame = found && taskFrame(mapping, context, reader)
  const lenient = lenientReader(mapping, context, reader)
  if (!frame) return undefined
  const action = actionOf(found, entry, mapping, frame.keywords.module_defaults, lenient)
  const produces =
    includedNames(frame, action, context.playbookDir, reader) ??
    (action.module === addHostModule ? action.argumentNames : undefined)
  const task = Object.assign(frame, { action }, produces && { produces })
  checkSource(task, context.playbookDir, reader.files, lenient.report)
  checkFunctions(entry.value, lenient)
  checkAsync(task, mapping, reader)
  return task
}

/** Parses everything in a task except its action. */
export function taskFrame(
  mapping: MappingNode,
  context: ParseContext,
  reader: Reader,
  varsLayer: VarsLayer = 'task-vars',
): Omit<Task, 'action'> {
  const value = (key: string): Compiled | undefined => {
    const node = nodeOf(mapping, key)
    return node && readValue(node, reader)
  }
  const conditions = (key: string): Compiled[] | undefined => {
    const node = nodeOf(mapping, key)
    return node && readConditions(node, reader)
  }
  const register = nodeOf(mapping, 'register')
  const id = reader.nextId()
  const keywords = inheritKeywords(mapping, context.keywords, reader, staticContext(context))
  return {
    kind: 'task',
    id,
    order: id,
    isShipped: isShipped(mapping.span.file.path, reader),
    name: value('name'),
    keywords,
    loop: readLoop(mapping, context, reader),
    loopControl: readLoopControl(mapping, reader),
    register: register && variableName(register, "'register'", reader),
    notify: keywords.notify,
    changedWhen: conditions('changed_when'),
    failedWhen: conditions('failed_when'),
    until: conditions('until'),
    retries: value('retries'),
    delay: value('delay'),
    async: value('async'),
    poll: value('poll'),
    layers: withOwnLayers(context.layers, mapping, varsLayer, reader),
    role: context.role,
    isConditional: context.isConditional || context.handler,
    span: mapping.span,
    listen: readTopics(nodeOf(mapping, 'listen'), reader),
  }
}

/** Parses `listen`. As in Ansible, topics cannot be templates. */
function readTopics(node: Node | undefined, reader: Reader): string[] {
  if (!node) return []
  return (node.kind === 'sequence' ? node.items : [node]).flatMap(
    (item) => expectText(item, "a topic of 'listen'", reader) ?? [],
  )
}

/** Keywords that Ansible accepts on `meta` but ignores. */
const ignoredByMeta = [
  'become',
  'become_user',
  'changed_when',
  'check_mode',
  'delegate_to',
  'no_log',
  'run_once',
]

function readMeta(
  entry: MappingEntry,
  mapping: MappingNode,
  context: ParseContext,
  reader: Reader,
): Meta | undefined {
  const text = expectText(entry.value, "'meta'", reader)
  const action = metaActions.find((known) => known === text)
  if (text !== undefined && !action)
    reader.report({
      code: 'bad-argument',
      message: `'meta: ${text}' is not supported`,
      span: entry.value.span,
      hint: `supported: ${metaActions.join(', ')}`,
    })
  if (!action) return undefined
  const others = [
    ...(mayBeAnsible(mapping.span.file) ? ignoredByMeta : []),
    ...(context.handler ? ['listen'] : []),
  ]
  checkFields(mapping, [entry.key, 'name', 'tags', 'vars', 'when', ...others], "'meta'", reader)
  const { when, tags, any_errors_fatal } = inheritKeywords(
    mapping,
    context.keywords,
    reader,
    staticContext(context),
  )
  const name = nodeOf(mapping, 'name')
  const meta: Meta = {
    kind: 'meta',
    name: name && readValue(name, reader),
    order: reader.nextId(),
    action,
    keywords: { any_errors_fatal },
    when,
    tags,
    listen: readTopics(nodeOf(mapping, 'listen'), reader),
    layers: withOwnLayers(context.layers, mapping, 'task-vars', reader),
    role: context.role,
    span: mapping.span,
  }
  if (action === 'end_role' && !context.role)
    reader.report({
      code: 'structure',
      message: "'meta: end_role' can only be used in a role",
      span: entry.value.span,
      hint: 'end_play ends the play, end_host ends it for this host',
    })
  return meta
}
