import type { Report } from '../../errors.js'
import { mappingOf } from '../../syntax/key-order.js'
import { reportingMemo } from '../../syntax/memo.js'
import type { MappingEntry, Node, ScalarNode } from '../../syntax/node.js'
import { toPlain, typedKey } from '../../syntax/read.js'
import {
  type Compiled,
  constant,
  type EvaluationError,
  namesOf,
  PartialValueError,
  type Scope,
  UndefinedValueError,
} from '../compiled.js'
import { seal } from '../data.js'
import { Float } from '../float.js'
import { Undefined } from '../jinja/values/values.js'
import { isJinja } from '../language.js'
import { omit } from '../omit.js'
import { cacheIfReadsHostvars } from '../variable-cache.js'
import { compileMarked, markedInJson } from '../vault.js'
import { compileText, type TextOptions } from './text.js'

/**
 * Compiles a YAML value that may contain templates at any depth. Entries and items that evaluate to `omit` are dropped.
 * Errors are reported, and a string with an error compiles to null.
 */
export function compileNode(node: Node, report: Report, options: TextOptions = {}): Compiled {
  if (node.kind === 'scalar' && node.mark) return compileMarked(node)
  const isLiteral = node.kind === 'scalar' && (options.jinja === 'data' || !mayHoldTemplate(node.value))
  if (isLiteral) return constant(scalarValue(node, options), node.span)
  return memoByJinjaMode[options.jinja ?? 'error'](node, report, (each) => compileOnce(node, each, options))
}

/** Preserves whole-number floats for Jinja, which, like Python, distinguishes `8.0` from `8`. */
function scalarValue({ value, raw, style, span }: ScalarNode, { jinja }: TextOptions): unknown {
  const isFloat =
    typeof value === 'number' && style === 'plain' && Number.isInteger(value) && raw.includes('.')
  return isFloat && (jinja === 'inventory' || isJinja(span.file)) ? new Float(value) : value
}

function mayHoldTemplate(value: unknown): boolean {
  return typeof value === 'string' && /<%|%>|\{\{|\{%/.test(value)
}

const fileOf = (node: Node) => node.span.file
/** A node is compiled once for each meaning that Jinja's tags can have in it. Literals are cheaper to compile again. */
const memoByJinjaMode = {
  error: reportingMemo<Node, Compiled>(fileOf),
  inventory: reportingMemo<Node, Compiled>(fileOf),
  data: reportingMemo<Node, Compiled>(fileOf),
  text: reportingMemo<Node, Compiled>(fileOf),
} satisfies Record<NonNullable<TextOptions['jinja']>, unknown>

function compileOnce(node: Node, report: Report, options: TextOptions): Compiled {
  if (node.kind === 'scalar') return compileScalar(node, report, options)
  const marked = markedInJson(node)
  if (marked) return compileMarked(marked)
  return node.kind === 'sequence'
    ? compileItems(node, report, options)
    : compileEntries(node, report, options)
}

function compileScalar(node: Node & { kind: 'scalar' }, report: Report, options: TextOptions): Compiled {
  if (typeof node.value !== 'string') return constant(node.value, node.span)
  const compiled = compileText(node.value, node.span, report, options) ?? constant(null, node.span)
  return compiled.constant
    ? compiled
    : cacheIfReadsHostvars(Object.assign(compiled, { written: node.value }), node.value)
}

/** Gives the value of one item or entry. */
type ReadPart = (part: Compiled) => unknown

/** Puts a list or an object together from the values of its parts. */
type Build = (read: ReadPart) => unknown

function compileItems(node: Node & { kind: 'sequence' }, report: Report, options: TextOptions): Compiled {
  const items = node.items.map((item) => compileNode(item, report, options))
  const build: Build = (read) => items.map(read).filter((value) => value !== omit)
  return compound(node, items, build)
}

function compileEntries(node: Node & { kind: 'mapping' }, report: Report, options: TextOptions): Compiled {
  if (options.jinja !== 'data') for (const entry of node.entries) checkKey(entry, report)
  const entries = node.entries.map(
    (entry) => [typedKey(entry), compileNode(entry.value, report, options)] as const,
  )
  const build: Build = (read) =>
    mappingOf(
      entries.map(([key, value]) => [key, read(value)] as const).filter(([, value]) => value !== omit),
    )
  const values = entries.map(([, value]) => value)
  return compound(node, values, build)
}

/** An empty scope for evaluating constants. */
const emptyScope: Scope = { lookup: () => undefined, names: () => [] }

/** Compiles a list or an object. The result is constant if all its parts are. */
function compound(node: Node, parts: readonly Compiled[], build: Build): Compiled {
  if (parts.every((part) => part.constant)) {
    // toPlain is faster, but would turn a float such as 8.0 into an integer.
    const hasFloats = parts.some((part) => part.constant?.exact !== undefined)
    return constant(seal(hasFloats ? build((part) => part.evaluate(emptyScope)) : toPlain(node)), node.span)
  }
  const place = (name: string) => parts.find((part) => part.names.has(name))?.place?.(name)
  return {
    names: namesOf(parts),
    span: node.span,
    place,
    written: toPlain(node),
    evaluate: (scope) => evaluateParts(build, scope),
  }
}

/**
 * Evaluates all parts, also after an undefined one, because Jinja may read only the defined ones.
 * @throws PartialValueError with the first error and the rest of the value, if a part is undefined
 */
function evaluateParts(build: Build, scope: Scope): unknown {
  let firstError: EvaluationError | undefined
  const value = build((part) => {
    try {
      return part.evaluate(scope)
    } catch (error) {
      const isPartial = error instanceof PartialValueError && !error.isOfVariable
      if (!isPartial && !(error instanceof UndefinedValueError)) throw error
      firstError ??= error
      return isPartial ? error.partial : new Undefined('a member', false, error)
    }
  })
  if (firstError) throw new PartialValueError(firstError, value)
  return seal(value)
}

function checkKey({ key, keySpan }: MappingEntry, report: Report): void {
  if ((!key.includes('<%') && !key.includes('{{')) || isJinja(keySpan.file)) return
  const hint = 'make the whole value with one tag: <%= ({ [name]: value }) %>'
  report({ code: 'template', message: 'a key cannot contain a template', span: keySpan, hint })
}
