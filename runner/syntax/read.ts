import { didYouMean, type Report } from '../errors.js'
import { mappingOf } from './key-order.js'
import type { MappingEntry, MappingNode, Node, ScalarNode, SequenceNode } from './node.js'

/** Returns the node if it is a mapping. Otherwise reports an error about `what`. */
export function asMapping(node: Node, what: string, report: Report): MappingNode | undefined {
  return node.kind === 'mapping' ? node : mismatch(node, what, 'a mapping', report)
}

/** Returns the node if it is a list. Otherwise reports an error about `what`. */
export function asSequence(node: Node, what: string, report: Report): SequenceNode | undefined {
  return node.kind === 'sequence' ? node : mismatch(node, what, 'a list', report)
}

/** Returns the node's boolean, or reports an error. */
export function asBoolean(node: Node, what: string, report: Report): boolean | undefined {
  if (node.kind === 'scalar' && typeof node.value === 'boolean') return node.value
  return mismatch(node, what, 'true or false', report)
}

/** Returns the entry with this key, if any. */
export function entryOf(mapping: MappingNode, key: string): MappingEntry | undefined {
  // A plain loop is faster than `find`, and this runs for every keyword of every task.
  for (const entry of mapping.entries) if (entry.key === key) return entry
  return undefined
}

/** Whether the node is null: an empty value, `~` or `null`. */
export function isNull(node: Node): node is ScalarNode {
  return node.kind === 'scalar' && node.value === null
}

/** Converts a node to plain data, without source locations. `__proto__` is treated as an ordinary key. */
export function toPlain(node: Node): unknown {
  if (node.kind === 'scalar') return node.value
  if (node.kind === 'sequence') return node.items.map(toPlain)
  return mappingOf(node.entries.map((entry) => [typedKey(entry), toPlain(entry.value)]))
}

/** Returns the key of an entry, as a number if it is a decimal integer without quotes. */
export function typedKey({ key, keySpan: { file, start, end } }: MappingEntry): string | number {
  const isInteger = key < ':' && /^(?:0|-?[1-9]\d{0,14})$/.test(key)
  return isInteger && file.text.slice(start, end) === key ? Number(key) : key
}

/** Reports each key that is not in `known`, with a suggestion. */
export function unknownKeys(
  mapping: MappingNode,
  known: Iterable<string>,
  what: string,
  report: Report,
): void {
  const names = new Set(known)
  for (const { key, keySpan } of mapping.entries) {
    if (names.has(key)) continue
    const suggestion = didYouMean(key, names)
    const hint = suggestion ? `did you mean ${suggestion}?` : `known: ${[...names].sort().join(', ')}`
    report({ code: 'unknown-key', message: `${what} has no key ${JSON.stringify(key)}`, span: keySpan, hint })
  }
}

function mismatch(node: Node, what: string, wanted: string, report: Report, hint?: string): undefined {
  report({
    code: 'structure',
    message: `${what} must be ${wanted}, not ${kindOf(node)}`,
    span: node.span,
    hint,
  })
}

/** Describes the node's type for error messages. */
function kindOf(node: Node): string {
  if (node.kind === 'mapping') return 'a mapping'
  if (node.kind === 'sequence') return 'a list'
  if (node.value === null) return 'nothing'
  return (
    { string: 'text', number: 'a number', boolean: 'true or false' }[typeof node.value as 'string'] ?? 'that'
  )
}
