import { mappingOf } from '../syntax/key-order.js'

/** Thrown if the text is not a Python literal. */
class NotALiteralError extends Error {}

/**
 * Parses text like `ast.literal_eval`, which Ansible applies to every value of an INI inventory. Supports numbers, strings,
 * `True`, `False`, `None`, lists, tuples, dictionaries and a trailing comment. As in Ansible, other text is returned unchanged.
 * Unsafe integers, sets, bytes and complex numbers also stay text.
 */
export function pythonLiteral(text: string): unknown {
  try {
    return new LiteralParser(text).parse()
  } catch (error) {
    if (error instanceof NotALiteralError) return text
    throw error
  }
}

/** The nesting limit. It is deeper than any real inventory, and shallow enough not to overflow the stack. */
const maxDepth = 100

const numberPattern =
  /(?:0[xX](?:_?[0-9a-fA-F])+|0[oO](?:_?[0-7])+|0[bB](?:_?[01])+|(?:\d(?:_?\d)*)?\.\d(?:_?\d)*(?:[eE][+-]?\d+)?|\d(?:_?\d)*\.?(?:[eE][+-]?\d+)?)(?![\w.])/y

const escapes: Readonly<Record<string, string>> = {
  ...{ n: '\n', t: '\t', r: '\r', a: '\x07', b: '\b', f: '\f', v: '\v' },
  ...{ '\\': '\\', "'": "'", '"': '"', '\n': '' },
}

class LiteralParser {
  private at = 0
  private depth = 0

  constructor(private readonly text: string) {}

  parse(): unknown {
    this.skipSpace()
    const value = this.list(undefined)
    if (this.at < this.text.length) throw new NotALiteralError()
    return value
  }

  /** Parses values up to `close`, or to the end of the text. A comma makes them a tuple. */
  private list(close: string | undefined): unknown {
    const items: unknown[] = []
    let commas = 0
    while (this.at < this.text.length && this.text[this.at] !== close) {
      if (items.length > commas) throw new NotALiteralError()
      items.push(this.value())
      if (this.eat(',')) commas++
    }
    if (items.length === 0 && close === undefined) throw new NotALiteralError()
    return items.length === 1 && commas === 0 ? items[0] : items
  }

  private value(): unknown {
    if (++this.depth > maxDepth) throw new NotALiteralError()
    const value = this.valueWithoutDepthCheck()
    this.depth--
    return value
  }

  private valueWithoutDepthCheck(): unknown {
    if (this.eat('[')) return this.parseEnclosed(']', () => this.items(']'))
    if (this.eat('(')) return this.parseEnclosed(')', () => this.list(')'))
    if (this.eat('{')) return this.parseEnclosed('}', () => this.pairs())
    const sign = this.text[this.at] === '-' || this.text[this.at] === '+' ? this.text[this.at++] : undefined
    if (sign !== undefined) this.skipSpace()
    const number = this.number()
    if (number !== undefined) return sign === '-' ? -number : number
    if (sign !== undefined) throw new NotALiteralError()
    const word = this.namedConstant()
    return word === undefined ? this.strings() : word
  }

  private parseEnclosed<T>(close: string, read: () => T): T {
    const value = read()
    if (!this.eat(close)) throw new NotALiteralError()
    return value
  }

  private items(close: string): unknown[] {
    const items: unknown[] = []
    while (this.at < this.text.length && this.text[this.at] !== close) {
      items.push(this.value())
      if (!this.eat(',')) break
    }
    return items
  }

  private pairs(): object {
    const pairs: [unknown, unknown][] = []
    while (this.at < this.text.length && this.text[this.at] !== '}') {
      const key = this.value()
      if (!this.eat(':') || (typeof key === 'object' && key !== null)) throw new NotALiteralError()
      pairs.push([typeof key === 'number' ? key : String(key), this.value()])
      if (!this.eat(',')) break
    }
    return mappingOf(pairs)
  }

  private number(): number | undefined {
    numberPattern.lastIndex = this.at
    const [found] = numberPattern.exec(this.text) ?? []
    if (found === undefined) return undefined
    const isInteger = /^(?:0[xXoObB]|[\d_]+$)/.test(found)
    const value = Number(found.replaceAll('_', ''))
    // Python 3 rejects leading zeros, so 0644 stays text.
    if ((isInteger && !Number.isSafeInteger(value)) || /^0[\d_]*[1-9][\d_]*$/.test(found))
      throw new NotALiteralError()
    this.at += found.length
    this.skipSpace()
    return value
  }

  private namedConstant(): boolean | null | undefined {
    const [found] = /^(?:True|False|None)(?!\w)/.exec(this.text.slice(this.at, this.at + 6)) ?? []
    if (found === undefined || this.text[this.at] === "'" || this.text[this.at] === '"') return undefined
    this.at += found.length
    this.skipSpace()
    return found === 'None' ? null : found === 'True'
  }

  /** Parses adjacent string literals and concatenates them. */
  private strings(): string {
    let text = this.string()
    if (text === undefined) throw new NotALiteralError()
    for (let next = this.string(); next !== undefined; next = this.string()) text += next
    return text
  }

  private string(): string | undefined {
    const [, prefix = '', quotes = ''] =
      /^([rRuU]?)('''|"""|'|")/.exec(this.text.slice(this.at, this.at + 4)) ?? []
    if (quotes === '') return undefined
    this.at += prefix.length + quotes.length
    const raw = /r/i.test(prefix)
    let text = ''
    while (!this.text.startsWith(quotes, this.at)) {
      const character = this.text[this.at]
      if (character === undefined || (character === '\n' && quotes.length === 1)) throw new NotALiteralError()
      this.at++
      text += character !== '\\' ? character : raw ? `\\${this.text[this.at++] ?? ''}` : this.escape()
    }
    this.at += quotes.length
    this.skipSpace()
    return text
  }

  private escape(): string {
    const rest = this.text.slice(this.at, this.at + 9)
    const hexEscape = /^(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8}))/.exec(rest)
    const octal = /^[0-7]{1,3}/.exec(rest)
    const [whole] = hexEscape ?? octal ?? []
    if (whole === undefined) {
      const character = this.text[this.at++]
      if (character === undefined || /[xuUN]/.test(character)) throw new NotALiteralError()
      return escapes[character] ?? `\\${character}`
    }
    this.at += whole.length
    const point = octal ? Number.parseInt(whole, 8) : Number.parseInt(whole.slice(1), 16)
    if (point > 0x10_ffff) throw new NotALiteralError()
    return String.fromCodePoint(point)
  }

  private eat(character: string): boolean {
    if (this.text[this.at] !== character) return false
    this.at++
    this.skipSpace()
    return true
  }

  /** Skips whitespace and a trailing comment. */
  private skipSpace(): void {
    while (/[ \t\f]/.test(this.text[this.at] ?? '')) this.at++
    if (this.text[this.at] === '#') this.at = this.text.length
  }
}
