import { entriesOf, mappingOf } from '../../../syntax/key-order.js'
import { omit } from '../../omit.js'
import { ansibleDelimiters, type Delimiters, delimitersOf } from '../parse/delimiters.js'
import type { Expression, Statement } from '../parse/nodes.js'
import { parseExpression, parseTemplate } from '../parse/template-parser.js'
import { defined, Float, fail, isMapping, Members, Temporal, UndefinedError } from '../values/values.js'
import { makeExpression } from './expression.js'
import { type Context, Frame } from './frame.js'
import { makeTemplate } from './other-templates.js'
import { renderBody } from './printing.js'
import { makeBody } from './statement.js'

/** A parsed template or condition: its syntax tree for static checks, and a function that evaluates it. */
export interface Template<Tree> {
  readonly tree: Tree
  /** @throws UndefinedError, ValueError */
  render(context: Context): unknown
}

const newlinesAtEnd = (text: string): number => /\n*$/.exec(text)![0].length

/** Parses a Jinja string or template file. Rendering preserves trailing newlines. @throws JinjaSyntaxError */
export function readTemplate(
  source: string,
  options: Partial<Delimiters> = {},
): Template<readonly Statement[]> {
  const given = { ...ansibleDelimiters, ...options }
  const tree = parseTemplate(source.replace(/\n$/, ''), given)
  const { delimiters } = delimitersOf(source, given)
  const ending = delimiters.newline_sequence
  const print = makeTemplate(tree, makeBody)
  const trailingNewlines = newlinesAtEnd(source)
  return {
    tree,
    render(context) {
      const value = resultOf(tree, renderBody(print, new Frame(context, { delimiters, blocks: new Map() })))
      if (typeof value !== 'string' || trailingNewlines === 0) return value
      return value + ending.repeat(Math.max(0, trailingNewlines - newlinesAtEnd(value)))
    },
  }
}

/** Parses a condition, which is a Jinja expression without braces. @throws JinjaSyntaxError */
export function readCondition(source: string): Template<Expression> {
  const tree = parseExpression(source, ansibleDelimiters)
  if (source.includes('{{')) markStrings(tree)
  const value = makeExpression(tree)
  return { tree, render: (context) => toData(value(new Frame(context))) }
}

/** Sets `isInCondition` on every string literal in the tree. */
function markStrings(node: unknown): void {
  if (node === null || typeof node !== 'object') return
  if ('kind' in node && node.kind === 'constant' && 'value' in node && typeof node.value === 'string')
    Object.assign(node, { isInCondition: true })
  else for (const part of Object.values(node)) markStrings(part)
}

function resultOf(tree: readonly Statement[], value: unknown): unknown {
  try {
    return toData(value)
  } catch (error) {
    if (error instanceof UndefinedError && error.undefinedValue !== value) error.partial = { tree, value }
    throw error
  }
}

/** Converts an interpreter value to plain data. @throws UndefinedError, ValueError */
function toData(value: unknown): unknown {
  if (value === null || typeof value !== 'object') {
    return typeof value === 'function' ? fail('the result is a function: call it with ()') : value
  }
  if (value instanceof Float) return value
  defined(value)
  if (value instanceof Temporal) return value.isoformat(' ')
  if (value instanceof Members) return fail('the result is an object, not plain data: use one of its members')
  // A frozen value came from a variable, so it is already plain data.
  if (Object.isFrozen(value)) return value
  // Drop list items and mapping entries whose value is `omit`.
  if (Array.isArray(value)) return value.filter((item) => item !== omit).map(toData)
  if (!isMapping(value)) return value
  const entries = entriesOf(value).filter(([, inner]) => inner !== omit)
  return mappingOf(entries.map(([key, inner]) => [key, toData(inner)]))
}
