import { mappingOf } from '../../../syntax/key-order.js'
import { UndefinedValueError } from '../../compiled.js'
import type { Arguments, Expression } from '../parse/nodes.js'
import { asKey } from '../values/compare.js'
import {
  type Callable,
  defined,
  fail,
  float,
  Missing,
  toList,
  toMapping,
  truth,
  typeName,
  Undefined,
  UndefinedError,
  ValueError,
} from '../values/values.js'
import { callFilter, callTest, takesUndefined } from './call.js'
import type { Frame, Options } from './frame.js'
import { globalOf } from './globals.js'
import { RecursiveLoop } from './loop-members.js'
import { member, slice } from './members.js'
import { calculate, compare, negate } from './operators.js'

/** An expression compiled to a closure, which is built once and called for each host. No code is generated. */
export type Evaluate = (frame: Frame) => unknown

type ExpressionOf<Kind extends Expression['kind']> = Extract<Expression, { readonly kind: Kind }>

/** The internal variable that passes the rendered body of a block to its filters. */
export const pipedName = '|'

const compilers: { readonly [Kind in Expression['kind']]: (node: ExpressionOf<Kind>) => Evaluate } = {
  constant({ value, isFloat, isInCondition }) {
    if (isInCondition) return makeTerm({ kind: 'constant', value, at: 0 })
    const constant = isFloat ? float(value as number) : value
    return () => constant
  },
  name:
    ({ name }) =>
    (frame) =>
      nameValue(frame, name),
  piped: () => (frame) => frame.find(pipedName)?.value,
  attribute(node) {
    const object = makeExpression(node.object)
    return (frame) => member(object(frame), node.key, true, formatExpression(node))
  },
  item(node) {
    const [object, key] = [makeExpression(node.object), makeExpression(node.key)]
    return (frame) => member(object(frame), defined(key(frame)), false, formatExpression(node))
  },
  slice(node) {
    const object = makeExpression(node.object)
    const bounds = node.bounds.map((bound) => bound && makeExpression(bound))
    return (frame) =>
      slice(
        object(frame),
        bounds.map((bound) => bound?.(frame)),
      )
  },
  list({ items }) {
    const parts = items.map(makeExpression)
    return (frame) => parts.map((part) => part(frame))
  },
  mapping({ entries }) {
    const parts = entries.map(([key, value]) => [makeExpression(key), makeExpression(value)] as const)
    return (frame) => mappingOf(parts.map(([key, value]) => [asKey(key(frame)), value(frame)]))
  },
  conditional(node) {
    const [test, yes, no] = [
      makeExpression(node.test),
      makeExpression(node.yes),
      node.no && makeExpression(node.no),
    ]
    return (frame) => (truth(test(frame)) ? yes(frame) : no ? no(frame) : new Missing())
  },
  unary({ operator, operand }) {
    const value = makeExpression(operand)
    return operator === 'not' ? (frame) => !truth(value(frame)) : (frame) => negate(operator, value(frame))
  },
  comparison({ first, rest }) {
    const start = makeExpression(first)
    const steps = rest.map(({ operator, right }) => [operator, makeExpression(right)] as const)
    return (frame) => {
      let left = start(frame)
      return steps.every(([operator, right]) => {
        const [a, b] = [left, right(frame)]
        left = b
        return compare(operator, a, b)
      })
    }
  },
  binary(node) {
    const [left, right] = [makeExpression(node.left), makeExpression(node.right)]
    if (node.operator === 'and')
      return (frame) => {
        const value = left(frame)
        return truth(value) ? right(frame) : value
      }
    if (node.operator === 'or')
      return (frame) => {
        const value = left(frame)
        return truth(value) ? value : right(frame)
      }
    return (frame) => calculate(node.operator, left(frame), right(frame))
  },
  filter(node) {
    const isTolerant = takesUndefined('filter', node.name)
    const operand = (isTolerant ? makeTolerant : makeExpression)(node.operand)
    const args = makeArguments(node.args, isTolerant ? makeTolerant : makeExpression)
    return (frame) => {
      const value = operand(frame)
      const { positional, named } = args(frame)
      return withErrorOffset(node.at, () => callFilter(frame, node.name, value, positional, named))
    }
  },
  test(node) {
    const operand = (takesUndefined('test', node.name) ? makeTolerant : makeExpression)(node.operand)
    const args = makeArguments(node.args)
    return (frame) => {
      const value = operand(frame)
      const { positional, named } = args(frame)
      return withErrorOffset(node.at, () => callTest(frame, node.name, value, positional, named))
    }
  },
  call(node) {
    const isLookup = node.callee.kind === 'name' && ['lookup', 'query', 'q'].includes(node.callee.name)
    const callee = makeExpression(node.callee)
    const args = makeArguments(node.args, isLookup ? makeTerm : makeExpression)
    return (frame) => {
      const callable = callee(frame)
      if (callable instanceof Undefined) return callable
      if (callable instanceof RecursiveLoop) return callable.repeat(args(frame).positional[0])
      if (typeof callable !== 'function')
        return fail(`${formatExpression(node.callee)} is not a function, but ${typeName(callable)}`)
      frame.step()
      const { positional, named } = args(frame)
      return withErrorOffset(node.at, () => (callable as Callable)(positional, named))
    }
  },
}

/** Runs a call and attaches its template offset to any `ValueError` that has none. */
function withErrorOffset<T>(at: number, run: () => T): T {
  try {
    return run()
  } catch (error) {
    if (error instanceof ValueError) error.at ??= at
    throw error
  }
}

export function makeExpression(node: Expression): Evaluate {
  return (compilers[node.kind] as (node: Expression) => Evaluate)(node)
}

function nameValue(frame: Frame, name: string): unknown {
  try {
    const variable = frame.find(name) ?? frame.context.variable(name)
    return variable ? variable.value : (globalOf(frame, name) ?? new Undefined(name, true))
  } catch (error) {
    if (error instanceof UndefinedValueError) return new Undefined(name, true, error)
    throw error
  }
}

const emptyArguments = { positional: [], named: {} } as const

/** Compiles an operand so that it yields `Undefined` instead of throwing, as in `(hosts | first).name | default('none')`. */
function makeTolerant(node: Expression): Evaluate {
  const evaluate = makeExpression(node)
  return (frame) => {
    try {
      return evaluate(frame)
    } catch (error) {
      if (error instanceof UndefinedError) return error.undefinedValue
      if (error instanceof UndefinedValueError) return new Undefined(formatExpression(node), false, error)
      throw error
    }
  }
}

/** Compiles a lookup term. As in Ansible, a string literal may itself be a template. Runtime values are never rendered. */
function makeTerm(node: Expression): Evaluate {
  if (node.kind === 'list') {
    const items = node.items.map(makeTerm)
    return (frame) => items.map((item) => item(frame))
  }
  const { value } = node.kind === 'constant' ? node : { value: undefined }
  if (typeof value !== 'string' || !/\{\{.*\}\}|\{%.*%\}/s.test(value)) return makeExpression(node)
  return ({ context }) => (context.renderText ? context.renderText(value) : value)
}

function makeArguments(
  args: Arguments,
  make: (node: Expression) => Evaluate = makeExpression,
): (frame: Frame) => { positional: readonly unknown[]; named: Options } {
  if (args.positional.length + args.named.length === 0 && !args.spread && !args.spreadNamed)
    return () => emptyArguments
  const positional = args.positional.map(make)
  const named = args.named.map(([name, value]) => [name, makeExpression(value)] as const)
  const spread = args.spread && makeExpression(args.spread)
  const spreadNamed = args.spreadNamed && makeExpression(args.spreadNamed)
  return (frame) => ({
    positional: [...positional.map((value) => value(frame)), ...(spread ? toList(spread(frame)) : [])],
    named: {
      ...Object.fromEntries(named.map(([name, value]) => [name, value(frame)])),
      ...(spreadNamed ? toMapping(spreadNamed(frame)) : {}),
    },
  })
}

/** Formats an expression as source text for error messages. */
function formatExpression(node: Expression): string {
  switch (node.kind) {
    case 'name':
      return node.name
    case 'constant':
      return typeof node.value === 'string' ? `'${node.value}'` : String(node.value)
    case 'attribute':
      return `${formatExpression(node.object)}.${node.key}`
    case 'item':
      return `${formatExpression(node.object)}[${formatExpression(node.key)}]`
    case 'call':
      return `${formatExpression(node.callee)}(…)`
    default:
      return 'this value'
  }
}
