import { didYouMean } from '../../errors.js'
import { hasLookup } from '../../expression/index.js'
import type { Span } from '../../source.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { asSequence, entryOf, isNull } from '../../syntax/read.js'
import { jinjaVariableProblem, variableProblem } from '../../vars/variables.js'
import { dialectOf } from '../dialect.js'
import { isOtherModule } from './ansible-modules.js'
import type { Reader } from './context.js'
import { type KeywordContext, supported, unsupportedKeywords } from './keywords.js'

/** Returns the items of a list. A missing or null node is treated as an empty list. */
export function expectList(node: Node | undefined, what: string, reader: Reader): readonly Node[] {
  if (!node || isNull(node)) return []
  return asSequence(node, what, reader.report)?.items ?? []
}

/** Whether the node is a string that contains a template tag. */
export function isTemplate(node: Node): boolean {
  if (node.kind !== 'scalar' || typeof node.value !== 'string') return false
  return dialectOf(node.span).hasJinjaSyntax ? /\{\{|\{%/.test(node.value) : node.value.includes('<%')
}

/** Returns the text of a scalar. Rejects templates, because the text must be known before the run. */
export function expectText(node: Node, what: string, reader: Reader): string | undefined {
  if (node.kind !== 'scalar' || node.value === null) {
    reader.report({ code: 'structure', message: `${what} must be text`, span: node.span })
    return undefined
  }
  if (!isTemplate(node)) return String(node.value)
  reader.report({
    code: 'structure',
    message: `${what} must be known before the run: a template is not allowed here`,
    span: node.span,
  })
  return undefined
}

/** Parses the `collections` of a play or block. */
export function collectionsOf(mapping: MappingNode, reader: Reader): string[] {
  const names = expectList(nodeOf(mapping, 'collections'), "'collections'", reader)
  return names.flatMap((node) => expectText(node, 'a collection', reader) ?? [])
}

/** Returns the value of a key, or undefined if the key is absent. */
export function nodeOf(mapping: MappingNode, key: string): Node | undefined {
  return entryOf(mapping, key)?.value
}

/** Reports every key that is not in `known`. */
export function checkFields(
  mapping: MappingNode,
  known: readonly string[],
  what: string,
  reader: Reader,
): void {
  for (const { key, keySpan } of mapping.entries) {
    if (known.includes(key)) continue
    const guess = didYouMean(key, known)
    reader.report({
      code: 'unknown-key',
      message: `unknown key '${key}' in ${what}`,
      span: keySpan,
      hint: guess ? `did you mean '${guess}'?` : `known: ${known.join(', ')}`,
    })
  }
}

/** Whether the key is `with_NAME` in a Jinja file, where NAME is an available lookup. */
export function isPluginLoop(key: string, { span }: { readonly span: Span }, reader: Reader): boolean {
  return (
    key.startsWith('with_') &&
    dialectOf(span).loopsOverLookups &&
    hasLookup(key.slice('with_'.length), reader.python.jinja)
  )
}

/** Reports every key that is not allowed in this place. `others` has additional valid keys, such as module names. */
export function checkKeys(
  mapping: MappingNode,
  place: KeywordContext,
  reader: Reader,
  others: { has(name: string): boolean; names: Iterable<string> } = { has: () => false, names: [] },
): void {
  const loops = place === 'task' || place === 'handler'
  for (const { key, keySpan } of mapping.entries) {
    if (supported[place].has(key) || others.has(key)) continue
    if (loops && isPluginLoop(key, { span: keySpan }, reader)) continue
    if (unsupportedKeywords.has(key)) {
      reader.report({
        code: 'unsupported-key',
        message: `'${key}' is a keyword of Ansible's that tsplay does not support`,
        span: keySpan,
        hint: unsupportedKeywords.get(key),
      })
      continue
    }
    const placeLabel =
      place === 'loop_control' ? 'loop_control' : /^[ai]/.test(place) ? `an ${place}` : `a ${place}`
    const guess = isOtherModule(key) ? undefined : didYouMean(key, [...supported[place], ...others.names])
    reader.report({
      code: place === 'task' || place === 'handler' ? 'unknown-module' : 'unknown-key',
      message:
        place === 'task' || place === 'handler'
          ? `'${key}' is neither a keyword nor a module`
          : `unknown key '${key}' in ${placeLabel}`,
      span: keySpan,
      hint: guess && `did you mean '${guess}'?`,
    })
  }
}

/** Parses and validates the name of a variable that is set at run time, as in `register` or `loop_var`. */
export function variableName(node: Node, what: string, reader: Reader): string | undefined {
  const name = expectText(node, what, reader)
  const problemOf = dialectOf(node.span).hasJinjaSyntax ? jinjaVariableProblem : variableProblem
  const problem = name === undefined ? undefined : problemOf(name)
  if (problem)
    reader.report({
      code: 'structure',
      message: `'${name}' is not a valid variable name`,
      span: node.span,
      hint: problem,
    })
  return name
}
