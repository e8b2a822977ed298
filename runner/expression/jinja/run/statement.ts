import type { Parameter, Statement } from '../parse/nodes.js'
import { toText } from '../values/text.js'
import { type Callable, defined, fail, Missing, Namespace, truth, Undefined } from '../values/values.js'
import { makeExpression, pipedName } from './expression.js'
import type { Frame, Print } from './frame.js'
import { isMuted, placeBlock } from './inheritance.js'
import { Jump, makeLoop } from './loop.js'
import { extendTemplate, importTemplate, includeTemplate } from './other-templates.js'
import { assign, type MakeBody, renderBody } from './printing.js'

type StatementOf<Kind extends Statement['kind']> = Extract<Statement, { readonly kind: Kind }>

const compilers: { readonly [Kind in Statement['kind']]: (node: StatementOf<Kind>) => Print } = {
  text:
    ({ text }) =>
    (frame, pieces) => {
      if (!isMuted(frame, pieces)) pieces.push(text)
    },
  print(node) {
    const value = makeExpression(node.value)
    return (frame, pieces) => {
      if (isMuted(frame, pieces)) return
      const printed = value(frame)
      pieces.push(printed instanceof Missing ? printed : defined(printed))
    }
  },
  if(node) {
    const branches = node.branches.map(({ test, body }) => ({
      test: test && makeExpression(test),
      print: makeBody(body),
    }))
    return (frame, pieces) => branches.find(({ test }) => !test || truth(test(frame)))?.print(frame, pieces)
  },
  for: (node) => makeLoop(node, makeBody),
  set(node) {
    const value = makeExpression(node.value)
    return (frame) => {
      const found = value(frame)
      if (node.member === undefined) return assign(frame, node.targets, found)
      const namespace = frame.find(node.targets[0]!)?.value
      if (!(namespace instanceof Namespace))
        return fail(`${node.targets[0]}.${node.member} cannot be set: only members of a namespace() can`)
      namespace.members.set(node.member, found)
    }
  },
  'set-block'(node) {
    const print = makeBody(node.body)
    const filters = node.filters && makeExpression(node.filters)
    return (frame) => {
      const text = renderBody(print, frame.createChild())
      frame.names.set(node.target, filters ? filters(frame.createChild(new Map([[pipedName, text]]))) : text)
    }
  },
  'filter-block'(node) {
    const [print, filters] = [makeBody(node.body), makeExpression(node.filters)]
    return (frame, pieces) =>
      void pieces.push(
        filters(frame.createChild(new Map([[pipedName, renderBody(print, frame.createChild())]]))),
      )
  },
  macro(node) {
    const make = makeMacro(node.parameters, node.body)
    return (frame) => void frame.names.set(node.name, make(frame))
  },
  'call-block'(node) {
    const make = makeMacro(node.parameters, node.body)
    const { call } = node
    if (call.kind !== 'call') return () => fail('{% call %} needs a macro that is called: {% call name() %}')
    // Pass the block to the macro as `caller`.
    const caller = { kind: 'name', name: callerName, at: node.at } as const
    const args = { ...call.args, named: [...call.args.named, ['caller', caller] as const] }
    const value = makeExpression({ ...call, args })
    return (frame, pieces) => void pieces.push(value(frame.createChild(new Map([[callerName, make(frame)]]))))
  },
  with(node) {
    const variables = node.variables.map(([name, value]) => [name, makeExpression(value)] as const)
    const print = makeBody(node.body)
    return (frame, pieces) =>
      print(frame.createChild(new Map(variables.map(([name, value]) => [name, value(frame)]))), pieces)
  },
  do(node) {
    const value = makeExpression(node.value)
    return (frame) => void value(frame)
  },
  jump: (node) => () => {
    throw new Jump(node.isBreak)
  },
  extends: (node) => extendTemplate(node, makeBody),
  block: placeBlock,
  include: (node) => includeTemplate(node, makeBody),
  import: (node) => importTemplate(node, makeBody),
}

const callerName = '|caller'

export const makeBody: MakeBody = (statements) => {
  const parts = statements.map((statement) =>
    (compilers[statement.kind] as (node: Statement) => Print)(statement),
  )
  return (frame, pieces) => {
    for (const part of parts) part(frame, pieces)
  }
}

function makeMacro(
  parameters: readonly Parameter[],
  statements: readonly Statement[],
): (outer: Frame) => Callable {
  const print = makeBody(statements)
  const fallbacks = parameters.map(({ fallback }) => fallback && makeExpression(fallback))
  const parameterNames = new Set(parameters.map(({ name }) => name))
  return (outer) => (positional, named) => {
    const others = Object.entries(named).filter(([name]) => !parameterNames.has(name) && name !== 'caller')
    const frame = outer.createChild(
      new Map<string, unknown>([
        ['varargs', positional.slice(parameters.length)],
        ['kwargs', Object.fromEntries(others)],
        ...(named.caller === undefined ? [] : ([['caller', named.caller]] as const)),
      ]),
    )
    for (const [index, { name }] of parameters.entries()) {
      const isGiven = index < positional.length || Object.hasOwn(named, name)
      const given = index < positional.length ? positional[index] : named[name]
      const fallback = fallbacks[index]
      frame.names.set(name, isGiven ? given : fallback ? fallback(frame) : new Undefined(name, true))
    }
    // A macro always returns a string, even if its output is a single value of another type.
    const pieces: unknown[] = []
    print(frame, pieces)
    return pieces.map((piece) => (piece === null ? 'None' : toText(piece))).join('')
  }
}
