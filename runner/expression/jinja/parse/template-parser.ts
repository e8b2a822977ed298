import { type Delimiters, JinjaSyntaxError } from './delimiters.js'
import { ExpressionParser } from './expression-parser.js'
import { tokenize } from './lexer.js'
import type { Branch, Expression, Parameter, Statement } from './nodes.js'

/** @throws JinjaSyntaxError */
export function parseTemplate(source: string, given: Delimiters): readonly Statement[] {
  const { tokens, delimiters } = tokenize(source, given)
  const parser = new TemplateParser(tokens, delimiters.hasEscapes)
  const body = parser.statements([])
  parser.expect('end')
  return body
}

/** Parses a bare expression, without `{{ }}`, such as a condition. @throws JinjaSyntaxError */
export function parseExpression(source: string, delimiters: Delimiters): Expression {
  const open = delimiters.variable_start_string
  // Pad with spaces, or a `-` or `+` at either end would be parsed as whitespace control.
  const { tokens } = tokenize(`${open} ${source} ${delimiters.variable_end_string}`, delimiters)
  const shifted = tokens
    .slice(1)
    .map((token) => ({ ...token, at: Math.min(source.length, Math.max(0, token.at - open.length - 1)) }))
  const parser = new TemplateParser(shifted, delimiters.hasEscapes)
  const value = parser.tuple()
  parser.expect('close')
  parser.expect('end')
  return value
}

type StatementReader = (this: TemplateParser, at: number) => readonly Statement[]

/** Parses the statements of a template. */
class TemplateParser extends ExpressionParser {
  /** The number of enclosing `for` loops. */
  private loops = 0
  private readonly blockNames = new Set<string>()

  /** Parses statements until a tag starts with one of the keywords in `ends`. That keyword is not consumed. */
  statements(ends: readonly string[]): Statement[] {
    const found: Statement[] = []
    for (;;) {
      const { type, value, at } = this.token
      if (type === 'end') {
        if (ends.length > 0)
          throw new JinjaSyntaxError(`{% ${ends.at(-1)} %} is missing`, Math.max(0, at - 1))
        return found
      }
      this.index++
      if (type === 'text') found.push({ kind: 'text', text: value, at })
      else if (type === 'print') {
        found.push({ kind: 'print', value: this.tuple(), at })
        this.expect('close')
      } else {
        if (ends.includes(this.token.value)) return found
        found.push(...this.statement(at))
      }
    }
  }

  private statement(at: number): readonly Statement[] {
    const { value: word } = this.expect('name')
    if (this.loops > 0 && (word === 'break' || word === 'continue')) {
      this.expect('close')
      return [{ kind: 'jump', isBreak: word === 'break', at }]
    }
    const reader = Object.hasOwn(readers, word) ? readers[word] : undefined
    if (!reader) throw new JinjaSyntaxError(`unknown statement ${word}`, at)
    return reader.call(this, at)
  }

  /** Consumes the end of the opening tag, then parses the body. */
  private body(...ends: string[]): Statement[] {
    this.expect('close')
    return this.statements(ends)
  }

  private end(word: string): void {
    this.expect('name', word)
    // Skip the optional name, as in `{% endmacro name %}`.
    if (this.token.type === 'name') this.index++
    this.expect('close')
  }

  readIf(at: number): readonly Statement[] {
    const branches: Branch[] = []
    let test: Expression | undefined = this.tuple()
    for (;;) {
      branches.push({ test, body: this.body('elif', 'else', 'endif') })
      if (this.take('elif')) test = this.tuple()
      else if (this.take('else')) test = undefined
      else break
    }
    this.end('endif')
    return [{ kind: 'if', branches, at }]
  }

  readFor(at: number): readonly Statement[] {
    const targets = this.targets()
    this.expect('name', 'in')
    const items = this.tuple(false)
    const filter = this.take('if') ? this.expression() : undefined
    const isRecursive = this.take('recursive')
    this.loops++
    const body = this.body('else', 'endfor')
    this.loops--
    const otherwise = this.take('else') ? this.body('endfor') : []
    this.end('endfor')
    return [{ kind: 'for', targets, items, filter, isRecursive, body, otherwise, at }]
  }

  readSet(at: number): readonly Statement[] {
    const targets = this.targets()
    const member = this.take('.') ? this.expect('name').value : undefined
    if (this.take('=')) {
      const value = this.tuple()
      this.expect('close')
      return [{ kind: 'set', targets, member, value, at }]
    }
    const filters = this.is('|') ? this.filters({ kind: 'piped', at }) : undefined
    const body = this.body('endset')
    this.end('endset')
    return [{ kind: 'set-block', target: targets[0]!, filters, body, at }]
  }

  readMacro(at: number): readonly Statement[] {
    const name = this.expect('name').value
    const parameters = this.parameters()
    const body = this.body('endmacro')
    this.end('endmacro')
    return [{ kind: 'macro', name, parameters, body, at }]
  }

  readCall(at: number): readonly Statement[] {
    const parameters = this.is('(') ? this.parameters() : []
    const call = this.expression()
    const body = this.body('endcall')
    this.end('endcall')
    return [{ kind: 'call-block', call, parameters, body, at }]
  }

  readFilter(at: number): readonly Statement[] {
    const first: Expression = {
      kind: 'filter',
      operand: { kind: 'piped', at },
      name: this.dottedName(),
      args: this.optionalArgs(),
      at,
    }
    const filters = this.filters(first)
    const body = this.body('endfilter')
    this.end('endfilter')
    return [{ kind: 'filter-block', filters, body, at }]
  }

  readWith(at: number): readonly Statement[] {
    const variables: [string, Expression][] = []
    while (this.token.type === 'name') {
      const name = this.expect('name').value
      this.expect('operator', '=')
      variables.push([name, this.expression()])
      if (!this.take(',')) break
    }
    const body = this.body('endwith')
    this.end('endwith')
    return [{ kind: 'with', variables, body, at }]
  }

  readDo(at: number): readonly Statement[] {
    const value = this.tuple()
    this.expect('close')
    return [{ kind: 'do', value, at }]
  }

  readInclude(at: number): readonly Statement[] {
    const template = this.expression()
    const isOptional = this.take('ignore')
    this.skipModifiers()
    return [{ kind: 'include', template, isOptional, at }]
  }

  readImport(at: number): readonly Statement[] {
    const template = this.expression()
    this.expect('name', 'as')
    const as = this.expect('name').value
    this.skipModifiers()
    return [{ kind: 'import', template, as, names: [], at }]
  }

  readFrom(at: number): readonly Statement[] {
    const template = this.expression()
    this.expect('name', 'import')
    const names: [string, string][] = []
    do {
      if (this.is('with') || this.is('without')) break
      const { value } = this.expect('name')
      names.push([value, this.take('as') ? this.expect('name').value : value])
    } while (this.take(','))
    this.skipModifiers()
    return [{ kind: 'import', template, as: undefined, names, at }]
  }

  readExtends(at: number): readonly Statement[] {
    const template = this.expression()
    this.expect('close')
    return [{ kind: 'extends', template, at }]
  }

  readBlock(at: number): readonly Statement[] {
    const name = this.expect('name').value
    if (this.blockNames.has(name)) throw new JinjaSyntaxError(`the block ${name} is defined twice`, at)
    this.blockNames.add(name)
    const [isScoped, isRequired] = [this.take('scoped'), this.take('required')]
    const body = this.body('endblock')
    this.end('endblock')
    return [{ kind: 'block', name, isScoped, isRequired, body, at }]
  }

  readAutoescape(at: number): readonly Statement[] {
    const setting = this.expression()
    if (setting.kind !== 'constant' || setting.value)
      throw new JinjaSyntaxError('autoescape can only be false: use the filter escape', at)
    const body = this.body('endautoescape')
    this.end('endautoescape')
    return body
  }

  /** Skips the modifiers `missing`, `with context` and `without context`. */
  private skipModifiers(): void {
    while (this.token.type === 'name') this.index++
    this.expect('close')
  }

  /** Parses assignment targets: `a, b` or `(a, b)`. */
  private targets(): string[] {
    const isParenthesized = this.take('(')
    const names = [this.expect('name').value]
    while (this.take(',')) if (this.token.type === 'name') names.push(this.expect('name').value)
    if (isParenthesized) this.expect('operator', ')')
    return names
  }

  private parameters(): Parameter[] {
    const parameters: Parameter[] = []
    this.expect('operator', '(')
    while (!this.take(')')) {
      const name = this.expect('name').value
      parameters.push({ name, fallback: this.take('=') ? this.expression() : undefined })
      if (!this.is(')')) this.expect('operator', ',')
    }
    return parameters
  }
}

const readers: Readonly<Record<string, StatementReader>> = {
  if: TemplateParser.prototype.readIf,
  for: TemplateParser.prototype.readFor,
  set: TemplateParser.prototype.readSet,
  macro: TemplateParser.prototype.readMacro,
  call: TemplateParser.prototype.readCall,
  filter: TemplateParser.prototype.readFilter,
  with: TemplateParser.prototype.readWith,
  do: TemplateParser.prototype.readDo,
  include: TemplateParser.prototype.readInclude,
  import: TemplateParser.prototype.readImport,
  from: TemplateParser.prototype.readFrom,
  extends: TemplateParser.prototype.readExtends,
  block: TemplateParser.prototype.readBlock,
  autoescape: TemplateParser.prototype.readAutoescape,
}
