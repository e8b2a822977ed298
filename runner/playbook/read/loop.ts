import { type Compiled, PartialValueError, UndefinedValueError } from '../../expression/compiled.js'
import { loopLookup } from '../../expression/index.js'
import type { MappingEntry, MappingNode, Node } from '../../syntax/node.js'
import { asMapping } from '../../syntax/read.js'
import { definedMembers } from '../../vars/scope.js'
import { dialectOf } from '../dialect.js'
import type { LoopControl } from '../plays.js'
import { shortName } from './action-names.js'
import { type ParseContext, type Reader, readConditions, readValue } from './context.js'
import { isLoop, supported } from './keywords.js'
import { checkKeys, isPluginLoop, nodeOf, variableName } from './structure.js'

/** Compiles the list that a task loops over, from `loop` or one of Ansible's `with_…` keywords. */
export function readLoop(task: MappingNode, context: ParseContext, reader: Reader): Compiled | undefined {
  const isSource = ({ key, value }: MappingEntry) =>
    isLoop(key) && (supported.task.has(key) || isPluginLoop(key, value, reader))
  const first = task.entries.find(isSource)
  const second = first && task.entries.find((entry) => entry !== first && isSource(entry))
  if (second)
    reader.report({
      code: 'structure',
      message: `a task has one loop, this one has two: '${first!.key}' and '${second.key}'`,
      span: second.keySpan,
    })
  if (!first) return undefined
  const value = readValue(first.value, reader)
  if (first.key === 'loop') return value
  const name = first.key.slice('with_'.length)
  const folders = [context.role?.path, context.dir, context.playbookDir].filter((dir) => dir !== undefined)
  const search = {
    folders,
    keepsSubelements: !dialectOf(task.span).detachesSubelements,
    subfolders: name === 'first_found' ? subfoldersFor(task) : ['files', 'templates'],
  }
  const terms = name === 'first_found' ? compileCandidates(first.value, reader) : value
  return {
    ...metadataOf(value),
    evaluate: (scope) => [...loopLookup(name, terms.evaluate(scope), scope, first.value.span, search)],
  }
}

/** Compiles the terms of `with_first_found`. A candidate that uses an undefined variable is skipped. */
function compileCandidates(node: Node, reader: Reader): Pick<Compiled, 'evaluate'> {
  if (node.kind === 'mapping') {
    const entries = node.entries.map(({ key, value }) => [key, compileCandidates(value, reader)] as const)
    return {
      evaluate: (scope) => Object.fromEntries(entries.map(([key, each]) => [key, each.evaluate(scope)])),
    }
  }
  if (node.kind === 'sequence') {
    const items = node.items.map((item) => compileCandidates(item, reader))
    return { evaluate: (scope) => items.map((item) => item.evaluate(scope)) }
  }
  const value = readValue(node, reader)
  return {
    evaluate(scope) {
      try {
        return value.evaluate(scope)
      } catch (error) {
        if (error instanceof UndefinedValueError) return []
        if (error instanceof PartialValueError && !error.isOfVariable) return definedMembers(error.partial)
        throw error
      }
    },
  }
}

/** Returns the subdirectories that `with_first_found` searches. As in Ansible, they depend on the task's module. */
function subfoldersFor({ entries }: MappingNode): string[] {
  const uses = (module: string): boolean => entries.some(({ key }) => shortName(key) === module)
  if (uses('include_tasks')) return ['files', 'tasks']
  if (uses('template')) return ['templates', 'files', 'vars']
  return uses('include_vars') ? ['vars', 'files', 'templates'] : ['files', 'vars', 'templates']
}

/** Returns a value's static metadata (referenced names and source location), to copy to a derived value. */
const metadataOf = ({ names, span, place }: Compiled) => ({ names, span, place })

const defaultLoopControl: LoopControl = { loopVar: 'item' }

/** Parses a task's `loop_control`. The loop variable defaults to `item`. */
export function readLoopControl(task: MappingNode, reader: Reader): LoopControl {
  const node = nodeOf(task, 'loop_control')
  const mapping = node && asMapping(node, "'loop_control'", reader.report)
  if (!mapping) return defaultLoopControl
  if (!dialectOf(mapping.span).allowsIdleKeywords && !task.entries.some(({ key }) => isLoop(key)))
    reader.report({ code: 'structure', message: "'loop_control' without a loop", span: mapping.span })
  checkKeys(mapping, 'loop_control', reader)
  const value = (key: string) => optional(nodeOf(mapping, key), (found) => readValue(found, reader))
  const variable = (key: string) =>
    optional(nodeOf(mapping, key), (found) => variableName(found, `'${key}'`, reader))
  const [loopVar, indexVar] = [variable('loop_var') ?? 'item', variable('index_var')]
  if (loopVar === indexVar)
    reader.report({
      code: 'structure',
      message: `index_var and loop_var cannot have the same name: ${loopVar}`,
      span: nodeOf(mapping, 'index_var')!.span,
    })
  return {
    loopVar,
    indexVar,
    label: value('label'),
    pause: value('pause'),
    extended: value('extended'),
    extendedAllItems: value('extended_allitems'),
    breakWhen: optional(nodeOf(mapping, 'break_when'), (found) => readConditions(found, reader)),
  }
}

function optional<T>(node: Node | undefined, read: (node: Node) => T): T | undefined {
  return node && read(node)
}
