import { integer, LargeInteger, toBigInt } from '../../float.js'
import { addTimes } from '../library/dates/datetime.js'
import { formatPercent } from '../library/format.js'
import { contains, isEqual, order } from '../values/compare.js'
import { toText } from '../values/text.js'
import { asText, defined, Float, fail, float, numberOf, Temporal, typeName } from '../values/values.js'

/** The maximum length of a repeated string or list, far above what a real template needs. */
const maxLength = 10_000_000

export function compare(operator: string, a: unknown, b: unknown): boolean {
  switch (operator) {
    case '==':
      return isEqual(a, b)
    case '!=':
      return !isEqual(a, b)
    case 'in':
      return contains(b, a)
    case 'not in':
      return !contains(b, a)
    case '<':
      return order(a, b) < 0
    case '>':
      return order(a, b) > 0
    case '<=':
      return order(a, b) <= 0
    default:
      return order(a, b) >= 0
  }
}

/** Evaluates a binary operator such as `+`, `~` or `*`. */
export function calculate(operator: string, a: unknown, b: unknown): unknown {
  defined(a)
  defined(b)
  if (operator === '~') return toText(a) + toText(b)
  if (operator === '%' && typeof a === 'string') return formatPercent(a, b)
  if (operator === '+') {
    if (typeof asText(a) === 'string' && typeof asText(b) === 'string') return toText(a) + toText(b)
    if (Array.isArray(a) && Array.isArray(b)) return [...a, ...b]
  }
  if (a instanceof Temporal && b instanceof Temporal && (operator === '+' || operator === '-'))
    return addTimes(a, b, operator === '+' ? 1n : -1n)
  const [x, y] = [numberOf(a), numberOf(b)]
  if (operator === '*' && y !== undefined && (typeof a === 'string' || Array.isArray(a)))
    return repeatSequence(a, y)
  if (x === undefined || y === undefined)
    return fail(`${typeName(a)} ${operator} ${typeName(b)} cannot be computed`)
  const isFloat = [a, b].some((side) => typeName(side) === 'float')
  const result = arithmetic(operator, x, y, isFloat)
  const isInexact =
    !isFloat && operator !== '/' && Number.isInteger(result) && ![x, y, result].every(Number.isSafeInteger)
  return (isInexact ? bigIntArithmetic(operator, toBigInt(a), toBigInt(b)) : undefined) ?? result
}

/** Performs exact arithmetic on integers beyond 2^53. */
function bigIntArithmetic(operator: string, x: bigint | undefined, y: bigint | undefined): unknown {
  if (x === undefined || y === undefined || (operator === '**' && y < 0)) return undefined
  const remainder = (): bigint => ((x % y) + y) % y
  const operations = {
    '+': () => x + y,
    '-': () => x - y,
    '*': () => x * y,
    '//': () => (x - remainder()) / y,
    '%': remainder,
    '**': () => x ** y,
  }
  return integer(operations[operator as keyof typeof operations]())
}

function repeatSequence(value: string | readonly unknown[], times: number): unknown {
  const count = Math.max(0, times)
  if (value.length * count > maxLength) fail(`the result would be longer than ${maxLength} characters`)
  return typeof value === 'string' ? value.repeat(count) : Array.from({ length: count }, () => value).flat()
}

function arithmetic(operator: string, x: number, y: number, isFloat: boolean): unknown {
  if (y === 0 && (operator === '/' || operator === '//' || operator === '%')) fail('division by zero')
  const result = {
    '+': () => x + y,
    '-': () => x - y,
    '*': () => x * y,
    '/': () => x / y,
    '//': () => Math.floor(x / y),
    // As in Python, the result has the sign of the divisor.
    '%': () => ((x % y) + y) % y,
    '**': () => x ** y,
  }[operator]!()
  return operator === '/' || isFloat || (operator === '**' && y < 0) ? float(result) : result
}

export function negate(operator: string, value: unknown): unknown {
  const number = numberOf(defined(value))
  if (number === undefined) return fail(`${operator}${typeName(value)} cannot be computed`)
  const result = operator === '-' ? -number : number
  if (value instanceof LargeInteger) return integer(operator === '-' ? -value.exact : value.exact)
  return value instanceof Float ? new Float(result) : result
}
