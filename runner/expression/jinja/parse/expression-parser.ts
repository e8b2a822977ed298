import { integer } from '../../float.js'
import { JinjaSyntaxError } from './delimiters.js'
import type { Token } from './lexer.js'
import { type Arguments, type Comparison, type Expression, noArguments } from './nodes.js'
import { unquote } from './strings.js'

const comparisons = new Set(['==', '!=', '<', '>', '<=', '>='])
/** Binary operators from lowest to highest precedence. In Jinja, `~` binds tighter than `+`. */
const binaryLevels = [['+', '-'], ['~'], ['*', '/', '//', '%']]
/** Keywords that cannot be a test's argument, such as `and` in `x is defined and y`. */
const notAnArgument = /^(?:and|or|else|is|if|in|not|recursive)$/
/** The nesting limit, which prevents a stack overflow in this recursive parser. */
const maxDepth = 200
/** The limit on operators, filters and member accesses per expression. Each can add a level to the syntax tree. */
const maxOperators = 1000

/** A recursive-descent parser for expressions. */
export class ExpressionParser {
  protected index = 0
  private depth = 0
  private operators = 0

  constructor(
    protected readonly tokens: readonly Token[],
    private readonly hasEscapes: boolean,
  ) {}

  protected get token(): Token {
    return this.tokens[this.index]!
  }

  protected is(value: string): boolean {
    const { type } = this.token
    return this.token.value === value && (type === 'operator' || type === 'name')
  }

  protected take(value: string): boolean {
    if (!this.is(value)) return false
    this.index++
    return true
  }

  expect(type: Token['type'], value?: string): Token {
    const { token } = this
    if (token.type !== type || (value !== undefined && token.value !== value))
      throw new JinjaSyntaxError(
        `expected ${value ?? tokenDescriptions[type]}, not ${describeToken(token)}`,
        token.at,
      )
    this.index++
    return token
  }

  /** Parses one expression, or several comma-separated ones as a list. */
  tuple(hasCondition = true): Expression {
    const item = () => (hasCondition ? this.expression() : this.nested(() => this.or()))
    const first = item()
    if (!this.is(',')) return first
    const items = [first]
    while (this.take(',')) {
      if (this.token.type === 'close' || this.is(')') || this.is(']')) break
      items.push(item())
    }
    return { kind: 'list', items, at: first.at }
  }

  /** Parses `a if test else b`, or any expression with higher precedence. */
  expression(): Expression {
    return this.nested(() => {
      let value = this.or()
      while (this.take('if')) {
        const test = this.or()
        const no = this.take('else') ? this.expression() : undefined
        value = { kind: 'conditional', test, yes: value, no, at: value.at }
      }
      return value
    })
  }

  /** Parses a nested expression. Enforces the depth limit and gives the expression a separate operator count. */
  private nested(read: () => Expression): Expression {
    if (++this.depth > maxDepth)
      throw new JinjaSyntaxError(`this is nested deeper than ${maxDepth} levels`, this.token.at)
    const { operators } = this
    this.operators = 0
    const value = read()
    this.depth--
    this.operators = operators
    return value
  }

  /** Consumes an operator and counts it towards the operator limit. */
  private takeOperator(value: string): boolean {
    if (!this.take(value)) return false
    this.countOperator()
    return true
  }

  private countOperator(): void {
    if (++this.operators > maxOperators)
      throw new JinjaSyntaxError(`more than ${maxOperators} operators in one expression`, this.token.at)
  }

  private or(): Expression {
    let left = this.and()
    while (this.takeOperator('or'))
      left = { kind: 'binary', operator: 'or', left, right: this.and(), at: left.at }
    return left
  }

  private and(): Expression {
    let left = this.not()
    while (this.takeOperator('and'))
      left = { kind: 'binary', operator: 'and', left, right: this.not(), at: left.at }
    return left
  }

  private not(): Expression {
    const { at } = this.token
    return this.takeOperator('not')
      ? { kind: 'unary', operator: 'not', operand: this.not(), at }
      : this.comparison()
  }

  private comparison(): Expression {
    const first = this.binary(0)
    const rest: Comparison[] = []
    for (let operator = this.comparator(); operator; operator = this.comparator())
      rest.push({ operator, right: this.binary(0) })
    return rest.length > 0 ? { kind: 'comparison', first, rest, at: first.at } : first
  }

  private comparator(): string | undefined {
    const { type, value } = this.token
    if (type === 'operator' && comparisons.has(value)) {
      this.index++
      return value
    }
    if (this.take('in')) return 'in'
    if (!this.is('not') || this.tokens[this.index + 1]?.value !== 'in') return undefined
    this.index += 2
    return 'not in'
  }

  private binary(level: number): Expression {
    const operators = binaryLevels[level]
    if (!operators) return this.unary()
    let left = this.binary(level + 1)
    while (this.token.type === 'operator' && operators.includes(this.token.value)) {
      const operator = this.token.value
      this.takeOperator(operator)
      left = { kind: 'binary', operator, left, right: this.binary(level + 1), at: left.at }
    }
    return left
  }

  private unary(hasFilters = true): Expression {
    const { at } = this.token
    let value: Expression
    if (this.takeOperator('-')) value = { kind: 'unary', operator: '-', operand: this.unary(false), at }
    else if (this.takeOperator('+')) value = { kind: 'unary', operator: '+', operand: this.unary(false), at }
    else value = this.postfix(this.primary())
    if (this.takeOperator('**'))
      value = { kind: 'binary', operator: '**', left: value, right: this.unary(), at }
    return hasFilters ? this.filters(value) : value
  }

  private primary(): Expression {
    const { type, value, at } = this.token
    this.index++
    if (type === 'name') return namedConstant(value, at) ?? { kind: 'name', name: value, at }
    if (type === 'number')
      return {
        kind: 'constant',
        value: /^\d{16,}$/.test(value) ? integer(BigInt(value)) : Number(value.replaceAll('_', '')),
        isFloat: /[.eE]/.test(value),
        at,
      }
    if (type === 'string') return { kind: 'constant', value: this.string(value), at }
    if (type === 'operator') {
      if (value === '(') return this.parenthesized(at)
      if (value === '[') return { kind: 'list', items: this.items(']'), at }
      if (value === '{') return this.mapping(at)
    }
    this.index--
    throw new JinjaSyntaxError(`a value is missing before ${describeToken(this.token)}`, at)
  }

  /** Concatenates adjacent string literals. */
  private string(first: string): string {
    let text = unquote(first, this.hasEscapes)
    while (this.token.type === 'string') text += unquote(this.tokens[this.index++]!.value, this.hasEscapes)
    return text
  }

  private parenthesized(at: number): Expression {
    if (this.take(')')) return { kind: 'list', items: [], at }
    const inner = this.tuple()
    this.expect('operator', ')')
    return inner
  }

  private items(close: string): Expression[] {
    const items: Expression[] = []
    while (!this.take(close)) {
      items.push(this.expression())
      if (!this.is(close)) this.expect('operator', ',')
    }
    return items
  }

  private mapping(at: number): Expression {
    const entries: [Expression, Expression][] = []
    while (!this.take('}')) {
      const key = this.expression()
      this.expect('operator', ':')
      entries.push([key, this.expression()])
      if (!this.is('}')) this.expect('operator', ',')
    }
    return { kind: 'mapping', entries, at }
  }

  private postfix(start: Expression): Expression {
    let value = start
    for (;;) {
      const { at } = value
      if (this.takeOperator('.')) value = this.member(value)
      else if (this.takeOperator('[')) value = this.subscript(value)
      else if (this.is('(')) value = { kind: 'call', callee: value, args: this.args(), at }
      else return value
    }
  }

  private member(object: Expression): Expression {
    const { type, value, at } = this.token
    if (type !== 'number' && type !== 'name')
      throw new JinjaSyntaxError('the name of a member is missing after the dot', at)
    this.index++
    if (type === 'name') return { kind: 'attribute', object, key: value, at: object.at }
    // In `list.0.1`, the lexer reads `0.1` as a single number.
    return value.split('.').reduce<Expression>(
      (inner, digits) => ({
        kind: 'item',
        object: inner,
        key: { kind: 'constant', value: Number(digits), at },
        at: object.at,
      }),
      object,
    )
  }

  private subscript(object: Expression): Expression {
    const { at } = object
    const bounds: (Expression | undefined)[] = []
    let isSlice = false
    while (!this.take(']')) {
      if (this.take(':')) {
        if (bounds.length === 0) bounds.push(undefined)
        isSlice = true
        bounds.push(this.is(':') || this.is(']') ? undefined : this.expression())
      } else bounds.push(this.tuple())
    }
    if (isSlice) return { kind: 'slice', object, bounds, at }
    const [key] = bounds
    if (!key || bounds.length > 1) throw new JinjaSyntaxError('one index is needed between [ and ]', at)
    return { kind: 'item', object, key, at }
  }

  protected args(): Arguments {
    this.countOperator()
    this.expect('operator', '(')
    const positional: Expression[] = []
    const named: [string, Expression][] = []
    let spread: Expression | undefined
    let spreadNamed: Expression | undefined
    while (!this.take(')')) {
      if (this.take('*')) spread = this.expression()
      else if (this.take('**')) spreadNamed = this.expression()
      else if (this.token.type === 'name' && this.tokens[this.index + 1]?.value === '=') {
        const { value } = this.expect('name')
        this.index++
        named.push([value, this.expression()])
      } else positional.push(this.expression())
      if (!this.is(')')) this.expect('operator', ',')
    }
    return { positional, named, spread, spreadNamed }
  }

  /** Parses a name such as `ansible.builtin.combine`. */
  protected dottedName(): string {
    let name = this.expect('name').value
    while (this.take('.')) name += `.${this.expect('name').value}`
    return name
  }

  /** Parses a chain of `| filter` and `is test` suffixes. */
  protected filters(start: Expression): Expression {
    let value = start
    for (;;) {
      if (this.takeOperator('|')) value = this.filter(value)
      else if (this.takeOperator('is')) value = this.test(value)
      else if (this.is('(')) value = { kind: 'call', callee: value, args: this.args(), at: this.token.at }
      else return value
    }
  }

  private filter(operand: Expression): Expression {
    const { at } = this.token
    return { kind: 'filter', operand, name: this.dottedName(), args: this.optionalArgs(), at }
  }

  protected optionalArgs(): Arguments {
    return this.is('(') ? this.args() : noArguments
  }

  private test(operand: Expression): Expression {
    const isNegated = this.take('not')
    const { at } = this.token
    const test: Expression = { kind: 'test', operand, name: this.dottedName(), args: this.testArgs(), at }
    return isNegated ? { kind: 'unary', operator: 'not', operand: test, at } : test
  }

  /** Parses a test's arguments. A single argument needs no parentheses: `is divisibleby 3`. */
  private testArgs(): Arguments {
    if (this.is('(')) return this.args()
    const { type, value } = this.token
    const isOpening = type === 'operator' && (value === '[' || value === '{')
    const startsArgument =
      type === 'string' || type === 'number' || isOpening || (type === 'name' && !notAnArgument.test(value))
    return startsArgument ? { positional: [this.postfix(this.primary())], named: [] } : noArguments
  }
}

const tokenDescriptions: Readonly<Record<Token['type'], string>> = {
  text: 'text',
  print: 'an opening {{',
  statement: 'an opening {%',
  close: 'the end of the tag',
  name: 'a name',
  string: 'a string',
  number: 'a number',
  operator: 'an operator',
  end: 'the end of the text',
}

const describeToken = ({ type, value }: Token): string =>
  type === 'close' || type === 'end' || type === 'text' ? tokenDescriptions[type] : value

/** Recognizes `true`, `false` and `none`, in lowercase or capitalized. `TRUE` is an ordinary name. */
function namedConstant(word: string, at: number): Expression | undefined {
  if (/^[Tt]rue$/.test(word)) return { kind: 'constant', value: true, at }
  if (/^[Ff]alse$/.test(word)) return { kind: 'constant', value: false, at }
  return /^[Nn]one$/.test(word) ? { kind: 'constant', value: null, at } : undefined
}
