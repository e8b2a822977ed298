import { didYouMean } from '../../errors.js'
import type { Span } from '../../source.js'
import type { MappingEntry, MappingNode, Node, ScalarNode } from '../../syntax/node.js'
import { actionNames } from './action-names.js'
import type { Reader } from './context.js'
import { isTemplate, nodeOf } from './structure.js'

/** Whether the key is Ansible's older syntax, as in `action: copy src=a dest=/b` or `local_action: { module: copy }`. */
export function isAction(key: string): boolean {
  return key === 'action' || key === 'local_action'
}

/** Rewrites `action` or `local_action` into a regular module entry. `local_action` also adds `delegate_to: localhost`. */
export function expandAction(
  entry: MappingEntry,
  mapping: MappingNode,
  reader: Reader,
): { action: MappingEntry | undefined; mapping: MappingNode } {
  if (!isAction(entry.key)) return { action: entry, mapping }
  const action = moduleEntry(entry, reader)
  if (action && !actionNames(reader.library).has(action.key)) {
    const guess = didYouMean(action.key, actionNames(reader.library).names)
    reader.report({
      code: 'unknown-module',
      message: `'${action.key}' is not a module`,
      span: action.keySpan,
      hint: guess && `did you mean '${guess}'?`,
    })
    return { action: undefined, mapping }
  }
  if (entry.key === 'action') return { action, mapping }
  const localhost: MappingEntry = {
    key: 'delegate_to',
    keySpan: entry.keySpan,
    value: textNode('localhost', entry.keySpan),
  }
  return { action, mapping: { ...mapping, entries: [...mapping.entries, localhost] } }
}

/** Splits off the first word. A template counts as one word even if it contains spaces. */
const firstWord = /^\s*((?:\{\{.*?\}\}|<%.*?%>|\S)+)\s*(.*)$/s

/** Parses a templated module name, as in `action: "{{ manager }} name=git"`. `withName` substitutes the evaluated name. */
export function computedModule(
  entry: MappingEntry,
): { readonly name: Node; withName(name: string): MappingEntry } | undefined {
  if (!isAction(entry.key)) return undefined
  const { value } = entry
  const written = value.kind === 'mapping' ? nodeOf(value, 'module') : value
  const [, word = '', rest] = (written?.kind === 'scalar' && firstWord.exec(String(written.value))) || []
  if (!written || !isTemplate(textNode(word, written.span))) return undefined
  const entryFor = (name: string): MappingEntry => {
    const node = textNode(`${name} ${rest}`.trimEnd(), written.span)
    if (value.kind !== 'mapping') return { ...entry, value: node }
    const entries = value.entries.map((each) => (each.value === written ? { ...each, value: node } : each))
    return { ...entry, value: { ...value, entries } }
  }
  return { name: textNode(word, written.span), withName: entryFor }
}

export function moduleEntry(entry: MappingEntry, reader: Reader): MappingEntry | undefined {
  const { value } = entry
  if (value.kind === 'mapping') {
    const module = nodeOf(value, 'module')
    const entries = value.entries
      .filter(({ key }) => key !== 'module')
      .flatMap((each) => (each.key === 'args' && each.value.kind === 'mapping' ? each.value.entries : [each]))
    if (module?.kind === 'scalar' && typeof module.value === 'string') {
      // The arguments may be part of the string, as in `module: command uptime`.
      if (entries.length === 0) return moduleEntry({ ...entry, value: module }, reader)
      return { key: module.value, keySpan: module.span, value: { ...value, entries } }
    }
  }
  const words = value.kind === 'scalar' ? firstWord.exec(String(value.value ?? '')) : undefined
  if (words) {
    const rest: Node = { ...textNode(words[2]!, value.span), ...(words[2] === '' && { value: null }) }
    return { key: words[1]!, keySpan: value.span, value: rest }
  }
  reader.report({
    code: 'structure',
    message: `'${entry.key}' has no module`,
    span: value.span,
    hint: `write ${entry.key}: { module: NAME, … }`,
  })
  return undefined
}

function textNode(text: string, span: Span): ScalarNode {
  return { kind: 'scalar', value: text, style: 'quoted', raw: text, span }
}
