import { ansibleDelimiters } from '../parse/delimiters.js'
import type { Statement } from '../parse/nodes.js'
import { parseTemplate } from '../parse/template-parser.js'
import { toText } from '../values/text.js'
import { fail, Namespace, Undefined } from '../values/values.js'
import { makeExpression } from './expression.js'
import type { Frame } from './frame.js'
import type { MakeBody, Print } from './printing.js'

type StatementOf<Kind extends Statement['kind']> = Extract<Statement, { readonly kind: Kind }>

/** The include depth limit, which stops recursive includes. */
const maxDepth = 50
let depth = 0

export function includeTemplate(node: StatementOf<'include'>, makeBody: MakeBody): Print {
  const template = makeExpression(node.template)
  return (frame, pieces) => {
    const names = [template(frame)].flat().map(toText)
    const source = names.map((name) => frame.context.readTemplate?.(name)).find((text) => text !== undefined)
    if (source !== undefined) return print(source, makeBody, frame.createChild(), pieces)
    if (!node.isOptional) fail(`there is no template ${names.join(' or ')}`)
  }
}

export function importTemplate(node: StatementOf<'import'>, makeBody: MakeBody): Print {
  const template = makeExpression(node.template)
  return (frame) => {
    const name = toText(template(frame))
    const source = frame.context.readTemplate?.(name)
    if (source === undefined) return fail(`there is no template ${name}`)
    const inner = frame.createChild()
    print(source, makeBody, inner, [])
    if (node.as !== undefined) frame.names.set(node.as, new Namespace(inner.names))
    for (const [from, to] of node.names)
      frame.names.set(to, inner.names.has(from) ? inner.names.get(from) : new Undefined(`${from} of ${name}`))
  }
}

function print(source: string, makeBody: MakeBody, frame: Frame, pieces: unknown[]): void {
  if (depth >= maxDepth) fail(`templates include each other, more than ${maxDepth} deep`)
  depth++
  try {
    makeBody(parseTemplate(source.replace(/\n$/, ''), ansibleDelimiters))(frame, pieces)
  } finally {
    depth--
  }
}
