import { type Delimiters, delimitersOf, JinjaSyntaxError } from './delimiters.js'

/** A token: literal text, a tag delimiter, or a name, literal or operator inside a tag. */
export interface Token {
  readonly type: 'text' | 'print' | 'statement' | 'close' | 'name' | 'string' | 'number' | 'operator' | 'end'
  readonly value: string
  readonly at: number
}

const tokenPattern =
  /\s+|[\p{L}_][\p{L}\p{N}_]*|\d[\d_]*(?:\.\d[\d_]*)?(?:[eE][+-]?\d+)?|"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|\*\*|\/\/|==|!=|<=|>=|[-+*/%~|.,:()[\]{}<>=]/uy

/** The end of a line statement, including an optional colon and any blank lines that follow. */
const lineEnd = /:?\s*(?:\n|$)/y

interface OpeningDelimiter {
  readonly kind: 'comment' | 'statement' | 'print'
  readonly delimiter: string
  /** Matches the prefix of a line statement or line comment. Unset for ordinary tags. */
  readonly linePattern?: RegExp
  /** The cached position of the next occurrence. Searching again after each tag would take quadratic time. */
  next: number
}

/** Splits a template into tokens and applies whitespace control (`-`, `+`, `trim_blocks`, `lstrip_blocks`). */
class Lexer {
  private readonly tokens: Token[] = []
  private readonly openings: readonly OpeningDelimiter[]
  /** The offset of the next literal text. */
  private at: number
  /** Whether the previous tag ended with `-`. */
  private stripsLeadingWhitespace = false

  constructor(
    private readonly source: string,
    private readonly delimiters: Delimiters,
    private readonly start = 0,
  ) {
    this.at = start
    this.openings = [
      { kind: 'comment', delimiter: delimiters.comment_start_string, next: -1 },
      { kind: 'statement', delimiter: delimiters.block_start_string, next: -1 },
      { kind: 'print', delimiter: delimiters.variable_start_string, next: -1 },
      ...lineOpening('statement', '^[ \\t\\v]*', delimiters.line_statement_prefix),
      ...lineOpening('comment', '(?:^|(?<=\\S))[^\\S\\r\\n]*', delimiters.line_comment_prefix),
    ]
  }

  /** @throws JinjaSyntaxError */
  read(): Token[] {
    for (let next = this.nextOpening(); next; next = this.nextOpening())
      if (next.opening.linePattern) this.readLine(next.opening, next.at)
      else this.readTag(next.opening, next.at)
    this.pushText(this.source.length, '', 'print')
    this.tokens.push({ type: 'end', value: '', at: this.source.length })
    return this.tokens
  }

  private nextOpening(): { readonly opening: OpeningDelimiter; readonly at: number } | undefined {
    let best: { readonly opening: OpeningDelimiter; readonly at: number } | undefined
    for (const opening of this.openings) {
      if (opening.next < this.at) {
        const found = this.find(opening)
        opening.next = found < 0 ? Number.POSITIVE_INFINITY : found
      }
      const at = opening.next
      if (at === Number.POSITIVE_INFINITY) continue
      const isBefore =
        !best || at < best.at || (at === best.at && opening.delimiter.length > best.opening.delimiter.length)
      if (isBefore) best = { opening, at }
    }
    return best
  }

  private find({ delimiter, linePattern }: OpeningDelimiter): number {
    if (!linePattern) return this.source.indexOf(delimiter, this.at)
    linePattern.lastIndex = this.at
    return linePattern.exec(this.source)?.index ?? -1
  }

  private readLine({ kind, delimiter }: OpeningDelimiter, at: number): void {
    this.pushText(at, '', 'print')
    this.stripsLeadingWhitespace = false
    const inside = this.source.indexOf(delimiter, at) + delimiter.length
    if (kind === 'comment') {
      const end = this.source.indexOf('\n', inside)
      this.at = end < 0 ? this.source.length : end
      return
    }
    this.tokens.push({ type: 'statement', value: delimiter, at })
    const end = this.readTokens(inside, (cursor) => {
      lineEnd.lastIndex = cursor
      return lineEnd.test(this.source)
    })
    this.tokens.push({ type: 'close', value: 'the end of the line', at: end })
    this.at = lineEnd.lastIndex
  }

  private readTag({ kind, delimiter }: OpeningDelimiter, at: number): void {
    const sign = signAt(this.source, at + delimiter.length)
    this.pushText(at, sign, kind)
    const inside = at + delimiter.length + sign.length
    if (kind === 'comment') this.skipComment(inside, at)
    else if (kind === 'print' || !this.readRaw(inside, at)) {
      this.tokens.push({ type: kind, value: delimiter, at })
      this.readInside(kind, inside)
    }
  }

  private pushText(end: number, sign: string, before: OpeningDelimiter['kind']): void {
    let value = this.source.slice(this.at, end)
    if (this.stripsLeadingWhitespace) value = value.trimStart()
    if (sign === '-') value = value.trimEnd()
    else if (sign === '' && before !== 'print' && this.delimiters.lstrip_blocks)
      value = this.withoutIndentation(value)
    this.pushLines(value, this.at)
  }

  private pushLines(text: string, at: number): void {
    const { newline_sequence: ending } = this.delimiters
    if (text !== '')
      this.tokens.push({ type: 'text', value: ending === '\n' ? text : text.replaceAll('\n', ending), at })
  }

  /** Strips the indentation before a tag that starts its line. */
  private withoutIndentation(value: string): string {
    const line = value.lastIndexOf('\n') + 1
    const beginsLine = line > 0 || this.at === this.start || this.source[this.at - 1] === '\n'
    return beginsLine && /^[ \t]*$/.test(value.slice(line)) ? value.slice(0, line) : value
  }

  private skipComment(inside: number, at: number): void {
    const close = this.delimiters.comment_end_string
    const end = this.source.indexOf(close, inside)
    if (end < 0) throw new JinjaSyntaxError('this comment is not closed', at)
    const sign = end > inside ? signAt(this.source, end - 1) : ''
    this.endTag('comment', end + close.length, sign)
  }

  /** Reads a `{% raw %}` block as text, including a newline after the opening tag. Returns false for any other tag. */
  private readRaw(inside: number, at: number): boolean {
    const open = this.delimiters.block_start_string
    const close = this.delimiters.block_end_string
    const begin = new RegExp(`\\s*raw\\s*([-+]?)${RegExp.escape(close)}`, 'y')
    begin.lastIndex = inside
    const first = begin.exec(this.source)
    if (!first) return false
    const finish = new RegExp(
      `${RegExp.escape(open)}([-+]?)\\s*endraw\\s*([-+]?)${RegExp.escape(close)}`,
      'g',
    )
    finish.lastIndex = begin.lastIndex
    const last = finish.exec(this.source)
    if (!last) throw new JinjaSyntaxError('this raw block is not closed: {% endraw %} is missing', at)
    let value = this.source.slice(begin.lastIndex, last.index)
    if (first[1] === '-') value = value.trimStart()
    if (last[1] === '-') value = value.trimEnd()
    this.pushLines(value, begin.lastIndex)
    this.endTag('statement', finish.lastIndex, last[2]!)
    return true
  }

  private readInside(kind: 'statement' | 'print', from: number): void {
    const close =
      kind === 'statement' ? this.delimiters.block_end_string : this.delimiters.variable_end_string
    const end = this.readTokens(from, (cursor) =>
      this.source.startsWith(close, cursor + signAt(this.source, cursor).length),
    )
    const sign = signAt(this.source, end)
    this.tokens.push({ type: 'close', value: close, at: end })
    this.endTag(kind, end + sign.length + close.length, sign)
  }

  /** Reads tokens up to the first closing delimiter outside of brackets, and returns its position. */
  private readTokens(from: number, isEnd: (cursor: number) => boolean): number {
    let cursor = from
    for (let depth = 0; ;) {
      if (depth === 0 && isEnd(cursor)) return cursor
      tokenPattern.lastIndex = cursor
      const value = tokenPattern.exec(this.source)?.[0]
      if (value === undefined) throw this.createSyntaxError(cursor)
      if (/^[([{]$/.test(value)) depth++
      if (/^[)\]}]$/.test(value)) depth--
      const type = typeOf(value)
      if (type) this.tokens.push({ type, value, at: cursor })
      cursor += value.length
    }
  }

  private createSyntaxError(at: number): JinjaSyntaxError {
    if (at >= this.source.length) return new JinjaSyntaxError('this tag is not closed', at - 1)
    const isQuote = /["']/.test(this.source[at]!)
    if (this.source[at] === '$')
      return new JinjaSyntaxError(
        "unexpected '$'. If this is a template of Helm or Prometheus, write !unsafe before the value",
        at,
      )
    return new JinjaSyntaxError(isQuote ? 'this string is not closed' : `unexpected '${this.source[at]}'`, at)
  }

  private endTag(kind: OpeningDelimiter['kind'], end: number, sign: string): void {
    this.at = end
    this.stripsLeadingWhitespace = sign === '-'
    const trims = sign === '' && kind !== 'print' && this.delimiters.trim_blocks
    if (trims && this.source[this.at] === '\n') this.at++
  }
}

/** Tokenizes a template. A `#jinja2:` header overrides the delimiters and produces no tokens. */
export function tokenize(source: string, given: Delimiters): { tokens: Token[]; delimiters: Delimiters } {
  const { delimiters, start } = delimitersOf(source, given)
  return { tokens: new Lexer(source, delimiters, start).read(), delimiters }
}

const lineOpening = (
  kind: OpeningDelimiter['kind'],
  before: string,
  delimiter: string,
): OpeningDelimiter[] =>
  delimiter === ''
    ? []
    : [{ kind, delimiter, linePattern: new RegExp(before + RegExp.escape(delimiter), 'gm'), next: -1 }]

const signAt = (text: string, at: number): string => (text[at] === '-' || text[at] === '+' ? text[at]! : '')

function typeOf(value: string): Token['type'] | undefined {
  if (/^\s/.test(value)) return undefined
  if (/^[\p{L}_]/u.test(value)) return 'name'
  if (/^\d/.test(value)) return 'number'
  return /^["']/.test(value) ? 'string' : 'operator'
}
