import type { Statement } from '../parse/nodes.js'
import { parseTemplate } from '../parse/template-parser.js'
import { toText } from '../values/text.js'
import { fail, Namespace, Undefined } from '../values/values.js'
import { makeExpression } from './expression.js'
import type { Frame, Print } from './frame.js'
import { declareBlocks } from './inheritance.js'
import type { MakeBody } from './printing.js'

type StatementOf<Kind extends Statement['kind']> = Extract<Statement, { readonly kind: Kind }>

/** The include depth limit, which stops recursive includes. */
const maxDepth = 50
let depth = 0

/** Compiles a whole template. If it extends another one, the parent runs afterwards in the same scope. */
export function makeTemplate(tree: readonly Statement[], makeBody: MakeBody): Print {
  const [declare, body] = [declareBlocks(tree, makeBody), withParent(makeBody(tree))]
  return (frame, pieces) => {
    declare(frame)
    body(frame, pieces)
  }
}

function withParent(body: Print): Print {
  return (frame, pieces) => {
    body(frame, pieces)
    const { parent } = frame.page
    frame.page.parent = undefined
    if (parent) printNested(parent.print, frame, pieces)
  }
}

export function extendTemplate(node: StatementOf<'extends'>, makeBody: MakeBody): Print {
  const template = makeExpression(node.template)
  return (frame, output) => {
    if (frame !== frame.page.scope) fail('{% extends %} must not be inside a loop, block or macro')
    if (frame.page.parent) fail('a template can extend only one template')
    const name = toText(template(frame))
    const source = frame.context.readTemplate?.(name) ?? fail(`there is no template ${name}`)
    const tree = parse(source, frame)
    declareBlocks(tree, makeBody)(frame)
    frame.page.parent = { print: withParent(makeBody(tree)), output }
  }
}

/** Returns the scope of an included or imported template, which has blocks of its own. */
const ownPage = (frame: Frame): Frame =>
  frame.createChild(undefined, { delimiters: frame.page.delimiters, blocks: new Map() })

export function includeTemplate(node: StatementOf<'include'>, makeBody: MakeBody): Print {
  const template = makeExpression(node.template)
  return (frame, pieces) => {
    const names = [template(frame)].flat().map(toText)
    const source = names.map((name) => frame.context.readTemplate?.(name)).find((text) => text !== undefined)
    if (source !== undefined)
      return printNested(makeTemplate(parse(source, frame), makeBody), ownPage(frame), pieces)
    if (!node.isOptional) fail(`there is no template ${names.join(' or ')}`)
  }
}

export function importTemplate(node: StatementOf<'import'>, makeBody: MakeBody): Print {
  const template = makeExpression(node.template)
  return (frame) => {
    const name = toText(template(frame))
    const source = frame.context.readTemplate?.(name)
    if (source === undefined) return fail(`there is no template ${name}`)
    const inner = ownPage(frame)
    printNested(makeTemplate(parse(source, frame), makeBody), inner, [])
    if (node.as !== undefined) frame.names.set(node.as, new Namespace(inner.names))
    for (const [from, to] of node.names)
      frame.names.set(to, inner.names.has(from) ? inner.names.get(from) : new Undefined(`${from} of ${name}`))
  }
}

const parse = (source: string, { page }: Frame): readonly Statement[] =>
  parseTemplate(source.replace(/\r\n?/g, '\n').replace(/\n$/, ''), { ...page.delimiters, hasEscapes: true })

function printNested(print: Print, frame: Frame, pieces: unknown[]): void {
  if (depth >= maxDepth) fail(`templates include each other, more than ${maxDepth} deep`)
  depth++
  try {
    print(frame, pieces)
  } finally {
    depth--
  }
}
