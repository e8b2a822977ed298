import { isEqual, order } from '../../values/compare.js'
import { fail, isMapping, numberOf } from '../../values/values.js'
import { callFunction, type Query } from './functions.js'
import { type Token, tokensOf } from './tokens.js'

/** The left binding power of each operator in the JMESPath grammar. */
const bindingPower: Readonly<Record<string, number>> = {
  '|': 1,
  '||': 2,
  '&&': 3,
  '==': 5,
  '!=': 5,
  '<': 5,
  '<=': 5,
  '>': 5,
  '>=': 5,
  '[]': 9,
  '*': 20,
  '[?': 21,
  '.': 40,
  '!': 45,
  '{': 50,
  '[': 55,
  '(': 60,
}
/** An operator with a lower binding power ends a projection. */
const endOfProjection = 10

const identity: Query = (value) => value
const isTrue = (value: unknown): boolean =>
  value !== null &&
  value !== false &&
  value !== '' &&
  !(Array.isArray(value) && value.length === 0) &&
  !(isMapping(value) && Object.keys(value).length === 0)

/** Applies the query to each item and drops null results. */
const project = (items: unknown, query: Query): unknown =>
  Array.isArray(items) ? items.map(query).filter((item) => item !== null) : null
const valuesOf = (value: unknown): unknown => (isMapping(value) ? Object.values(value) : null)
const memberOf =
  (name: string): Query =>
  (value) =>
    isMapping(value) && Object.hasOwn(value, name) ? (value[name] ?? null) : null

const comparisons: Readonly<Record<string, (a: unknown, b: unknown) => boolean | null>> = {
  '==': isEqual,
  '!=': (a, b) => !isEqual(a, b),
  '<': ordered((sign) => sign < 0),
  '<=': ordered((sign) => sign <= 0),
  '>': ordered((sign) => sign > 0),
  '>=': ordered((sign) => sign >= 0),
}

/** Like Python's jmespath, it compares two strings too, such as dates. The specification has only numbers. */
function ordered(predicate: (sign: number) => boolean) {
  return (a: unknown, b: unknown): boolean | null => {
    const areNumbers = numberOf(a) !== undefined && numberOf(b) !== undefined
    return areNumbers || (typeof a === 'string' && typeof b === 'string') ? predicate(order(a, b)) : null
  }
}

/** Parses a JMESPath query for `json_query`. @throws ValueError */
export function readQuery(text: string): Query {
  const parser = new Parser(tokensOf(text), text)
  const query = parser.expression(0)
  parser.expectEnd()
  return query
}

class Parser {
  private at = 0

  constructor(
    private readonly tokens: readonly Token[],
    private readonly text: string,
  ) {}

  expectEnd(): void {
    if (this.at < this.tokens.length) this.throwSyntaxError()
  }

  /** Parses an expression, consuming operators while their binding power exceeds `minPower`. */
  expression(minPower: number): Query {
    const first = this.tokens[this.at++]
    if (!first) return this.throwSyntaxError()
    let left = this.parsePrefix(first)
    for (
      let symbol = this.sign();
      symbol !== undefined && minPower < (bindingPower[symbol] ?? 0);
      symbol = this.sign()
    ) {
      this.at++
      left = this.parseInfix(symbol, left)
    }
    return left
  }

  private parsePrefix({ kind, value }: Token): Query {
    if (kind === 'literal') return () => value
    if (kind === 'name') return this.accept('(') ? this.call(String(value)) : memberOf(String(value))
    switch (value) {
      case '@':
        return identity
      case '&': {
        const query = this.expression(0)
        return () => query
      }
      case '!': {
        const query = this.expression(bindingPower['!']!)
        return (input) => !isTrue(query(input))
      }
      case '(': {
        const query = this.expression(0)
        this.expect(')')
        return query
      }
      case '*': {
        const rest = this.rest(bindingPower['*']!)
        return (input) => project(valuesOf(input), rest)
      }
      case '{':
        return this.mapping()
      case '[':
        return this.isIndex() ? this.index(identity) : this.list()
      case '[]':
      case '[?':
        return this.parseInfix(value, identity)
      default:
        return this.throwSyntaxError()
    }
  }

  private parseInfix(symbol: string, left: Query): Query {
    switch (symbol) {
      case '.': {
        if (this.accept('*')) {
          const rest = this.rest(bindingPower['.']!)
          return (input) => project(valuesOf(left(input)), rest)
        }
        const right = this.afterDot(bindingPower['.']!)
        return (input) => withValue(left(input), right)
      }
      case '|': {
        const right = this.expression(bindingPower['|']!)
        return (input) => right(left(input))
      }
      case '||':
      case '&&': {
        const right = this.expression(bindingPower[symbol]!)
        return (input) => {
          const value = left(input)
          return isTrue(value) === (symbol === '||') ? value : right(input)
        }
      }
      case '[]': {
        const rest = this.rest(bindingPower['[]']!)
        return (input) => {
          const items = left(input)
          return project(Array.isArray(items) ? items.flat(1) : null, rest)
        }
      }
      case '[?': {
        const condition = this.expression(0)
        this.expect(']')
        const rest = this.sign() === '[]' ? identity : this.rest(bindingPower['[?']!)
        return (input) => {
          const items = left(input)
          return project(Array.isArray(items) ? items.filter((item) => isTrue(condition(item))) : null, rest)
        }
      }
      case '[':
        return this.index(left)
      default: {
        const compare = comparisons[symbol] ?? this.throwSyntaxError()
        const right = this.expression(bindingPower[symbol]!)
        return (input) => compare(left(input), right(input))
      }
    }
  }

  /** Parses the right side of a projection, which is applied to each item. */
  private rest(minPower: number): Query {
    const symbol = this.sign()
    if (symbol === undefined || (bindingPower[symbol] ?? 0) < endOfProjection) return identity
    if (symbol === '.') {
      this.at++
      return this.afterDot(minPower)
    }
    return symbol === '[' || symbol === '[?' ? this.expression(minPower) : this.throwSyntaxError()
  }

  private afterDot(minPower: number): Query {
    if (this.accept('[')) return this.list()
    return this.accept('{') ? this.mapping() : this.expression(minPower)
  }

  private isIndex(): boolean {
    const next = this.tokens[this.at]
    const isStar = this.sign() === '*' && this.tokens[this.at + 1]?.value === ']'
    return next?.kind === 'number' || this.sign() === ':' || isStar
  }

  /** Parses `[0]`, `[1:3]` or `[*]`. */
  private index(left: Query): Query {
    if (this.accept('*')) {
      this.expect(']')
      const rest = this.rest(bindingPower['*']!)
      return (input) => project(left(input), rest)
    }
    const bounds: (number | undefined)[] = [undefined]
    while (!this.accept(']')) {
      const token = this.tokens[this.at++]
      if (token?.kind === 'number') bounds[bounds.length - 1] = token.value as number
      else if (token?.value === ':' && bounds.length < 3) bounds.push(undefined)
      else this.throwSyntaxError()
    }
    if (bounds.length === 1)
      return (input) => {
        const items = left(input)
        return Array.isArray(items) ? (items.at(bounds[0]!) ?? null) : null
      }
    const rest = this.rest(bindingPower['*']!)
    return (input) => project(sliceList(left(input), bounds), rest)
  }

  private list(): Query {
    const queries = this.parseCommaSeparated(']', () => this.expression(0))
    return (input) => (input === null ? null : queries.map((query) => query(input)))
  }

  private mapping(): Query {
    const entries = this.parseCommaSeparated('}', () => {
      const key = this.tokens[this.at++]
      if (key?.kind !== 'name') return this.throwSyntaxError()
      this.expect(':')
      return [String(key.value), this.expression(0)] as const
    })
    return (input) =>
      input === null ? null : Object.fromEntries(entries.map(([key, query]) => [key, query(input)]))
  }

  private call(name: string): Query {
    const args = this.accept(')') ? [] : this.parseCommaSeparated(')', () => this.expression(0))
    return (input) =>
      callFunction(
        name,
        args.map((arg) => arg(input)),
      )
  }

  private parseCommaSeparated<T>(end: string, read: () => T): T[] {
    const items = [read()]
    while (this.accept(',')) items.push(read())
    this.expect(end)
    return items
  }

  private sign(): string | undefined {
    const token = this.tokens[this.at]
    return token?.kind === 'sign' ? String(token.value) : undefined
  }

  private accept(symbol: string): boolean {
    if (this.sign() !== symbol) return false
    this.at++
    return true
  }

  private expect(symbol: string): void {
    if (!this.accept(symbol)) this.throwSyntaxError()
  }

  private throwSyntaxError(): never {
    const token = this.tokens[this.at] ?? this.tokens.at(-1)
    return fail(
      `json_query: ${token ? `'${String(token.value)}' is not expected` : 'the query is empty'} in ${this.text}`,
    )
  }
}

const withValue = (value: unknown, query: Query): unknown => (value === null ? null : query(value))

function sliceList(items: unknown, [from, to, step = 1]: readonly (number | undefined)[]): unknown {
  if (!Array.isArray(items)) return null
  if (step === 0) return fail('json_query: the step of a slice must not be 0')
  const { length } = items
  const clampIndex = (at: number) =>
    Math.min(Math.max(at < 0 ? at + length : at, step < 0 ? -1 : 0), step < 0 ? length - 1 : length)
  const start = from === undefined ? (step < 0 ? length - 1 : 0) : clampIndex(from)
  const end = to === undefined ? (step < 0 ? -1 : length) : clampIndex(to)
  const picked: unknown[] = []
  for (let at = start; step > 0 ? at < end : at > end; at += step) picked.push(items[at])
  return picked
}
