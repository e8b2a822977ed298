import { isLoop, supported } from '../../runner/playbook/read/keywords.js'
import type { SourceFile, Span } from '../../runner/source.js'
import type { Node } from '../../runner/syntax/node.js'
import { importOf } from './declarations.js'
import { child, entriesOf, itemsOf, oncePerFile, stepsOf, taskLists, textOf, yamlOf } from './sources.js'

/** Where a value comes from. */
export type Origin =
  | { readonly kind: 'yaml' | 'condition' | 'item'; readonly node: Node }
  | { readonly kind: 'result'; readonly module: string; readonly loop?: Node | undefined }
  | { readonly kind: 'type'; readonly type: string }
  | { readonly kind: 'template'; readonly file: SourceFile }

/** Something that a run evaluates: a variable, a registered result, a condition, the arguments of a task. */
export interface Value {
  /** The variable that gets the value, if any. `span` then starts at this name. */
  readonly name?: string
  readonly span: Span
  readonly origin: Origin
  /** The type that a value without a name must have. */
  readonly type?: string | undefined
  /** The names that only this task has, such as `item`. */
  readonly locals?: Readonly<Record<string, Origin>>
  /** Whether it is passed to an imported playbook. */
  readonly isPartParameter?: boolean
}

export const valuesIn = oncePerFile((file): Value[] => {
  if (file.path.endsWith('.ejs'))
    return [{ span: { file, start: 0, end: 0 }, origin: { kind: 'template', file } }]
  if (/^roles\/\w+\/library\//.test(file.path)) return setByModule(file)
  if (/^roles\/\w+\/(vars|defaults)\//.test(file.path)) return variablesOf(yamlOf(file))
  return stepsOf(file).flatMap(valuesOfStep)
})

const variablesOf = (mapping: Node | undefined): Value[] =>
  entriesOf(mapping).map(({ key, keySpan, value }) => ({
    name: key,
    span: keySpan,
    origin: { kind: 'yaml', node: value },
  }))

const named = (name: Node | undefined, origin: Origin): Value[] =>
  name ? [{ name: textOf(name)!, span: name.span, origin }] : []

const unnamed = (kind: 'yaml' | 'condition', node: Node): Value => ({
  span: node.span,
  origin: { kind, node },
})

/** Returns the variables that a module lists in `sets`. */
function setByModule(file: SourceFile): Value[] {
  return [...file.text.matchAll(/(?<=^ {2}sets: \[[^\]]*')\w+/gm)].map(({ 0: name, index }) => ({
    name,
    span: { file, start: index, end: index + name.length },
    origin: { kind: 'type', type: 'any' },
  }))
}

const resultConditions = ['until', 'changed_when', 'failed_when']

function valuesOfStep(step: Node): Value[] {
  const entries = entriesOf(step).filter(({ key }) => !taskLists.includes(key))
  const module = entries.find(({ key }) => !supported.handler.has(key))?.key ?? ''
  const loop = entries.find(({ key }) => isLoop(key))?.value
  const register = child(step, 'register')
  const itemName = child(step, 'loop_control', 'loop_var')
  const indexName = textOf(child(step, 'loop_control', 'index_var'))

  const locals: Record<string, Origin> = {}
  if (loop) locals[textOf(itemName) ?? 'item'] = { kind: 'item', node: loop }
  if (indexName) locals[indexName] = { kind: 'type', type: 'number' }
  // These conditions see the result of one item, not that of the loop.
  const withResult = { ...locals }
  if (register) withResult[textOf(register)!] = { kind: 'result', module }

  return [
    ...entries.flatMap(({ key, value }) =>
      valuesOfKey(key, value).map((each) => ({
        ...each,
        locals: resultConditions.includes(key) ? withResult : value === loop ? {} : locals,
        isPartParameter: key === 'vars' && module === 'import_playbook',
      })),
    ),
    ...named(register, { kind: 'result', module, loop }),
    // Included files see the item, too.
    ...(loop ? named(itemName, { kind: 'item', node: loop }) : []),
  ]
}

export const groupNames = importOf('roles/kube_common/interface.ts')

/** The types of the arguments that name a group, by module. A list has groups of the user's inventory. */
const groupArguments: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  group_by: { key: `${groupNames}.GroupName` },
  add_host: { groups: `${groupNames}.GroupName | readonly string[]` },
}

function valuesOfKey(key: string, node: Node): Value[] {
  if (key === 'vars' || (key === 'set_fact' && node.kind === 'mapping')) return variablesOf(node)
  if (['when', 'that', 'break_when', 'var', ...resultConditions].includes(key))
    return itemsOf(node).map((each) => unnamed('condition', each))
  if (
    ['assert', 'debug', 'loop_control', 'include_role', 'include_tasks', 'apply'].includes(key) &&
    node.kind === 'mapping'
  )
    return node.entries.flatMap((entry) => valuesOfKey(entry.key, entry.value))
  const types = groupArguments[key]
  if (types && node.kind === 'mapping')
    return node.entries.map(({ key, value }) => ({ ...unnamed('yaml', value), type: types[key] }))
  const prompts = key === 'vars_prompt' ? itemsOf(node) : []
  return [
    unnamed('yaml', node),
    ...prompts.flatMap((prompt) => named(child(prompt, 'name'), { kind: 'type', type: 'string' })),
  ]
}
