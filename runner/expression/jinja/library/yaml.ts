import { entriesOf } from '../../../syntax/key-order.js'
import { sortedEntries } from '../values/compare.js'
import { floatText, numberText } from '../values/text.js'
import { defined, Float, fail, isMapping, Temporal } from '../values/values.js'
import { analyseScalar, parsesAsNonString } from './yaml-scalars.js'

export interface YamlOptions {
  readonly indent: number
  readonly width: number
  readonly sortKeys: boolean
  /** Whether to use flow style. `null` uses it only for collections that contain no other collection. */
  readonly isFlow: boolean | null
  readonly start: boolean
  readonly end: boolean
}

/** The context in which a node is written. */
interface NodeContext {
  /** The indentation of the enclosing collection, or -1 at the top level. */
  readonly indent: number
  readonly inFlow: boolean
  readonly isKey?: boolean
  readonly isMappingValue?: boolean
}

/** Serializes YAML byte for byte as PyYAML does, so that tsplay does not change a file that Ansible wrote. */
export function dumpYaml(value: unknown, options: YamlOptions): string {
  return new YamlWriter(options).write(value)
}

class YamlWriter {
  private output = ''
  private column = 0
  /** Whether the last character was a separator, so that the next token needs no space. */
  private isSeparated = true
  /** Whether the current line contains only indentation and dashes. */
  private isIndentation = true
  private readonly indent: number
  private readonly width: number

  constructor(private readonly options: YamlOptions) {
    const { indent, width } = options
    this.indent = indent > 1 && indent < 10 ? indent : 2
    this.width = width > this.indent * 2 ? width : 80
  }

  write(value: unknown): string {
    if (this.options.start) this.output = '---'
    if (this.options.start) this.newLine()
    this.node(value, { indent: -1, inFlow: false })
    if (!this.output.endsWith('\n')) this.newLine()
    return this.output + (this.options.end ? '...\n' : '')
  }

  private put(text: string): void {
    this.output += text
    this.column += text.length
  }

  private newLine(): void {
    this.output += '\n'
    this.column = 0
    this.isSeparated = true
    this.isIndentation = true
  }

  /** Indents to the column, starting a new line unless the current one contains only indentation. */
  private indentTo(column: number): void {
    const fitsOnLine =
      this.isIndentation && (this.column < column || (this.column === column && this.isSeparated))
    if (!fitsOnLine) this.newLine()
    if (this.column < column) {
      this.put(' '.repeat(column - this.column))
      this.isSeparated = true
    }
  }

  private writeIndicator(
    text: string,
    { needsBlank = false, isSeparator = false, isIndentation = false } = {},
  ): void {
    this.put(this.isSeparated || !needsBlank ? text : ` ${text}`)
    this.isSeparated = isSeparator
    this.isIndentation &&= isIndentation
  }

  private nestedIndent(indent: number, inFlow: boolean): number {
    return indent < 0 ? (inFlow ? this.indent : 0) : indent + this.indent
  }

  private node(value: unknown, context: NodeContext): void {
    if (isCollection(value)) this.collection(value, context)
    else this.scalar(value, context)
  }

  private collection(value: Collection, context: NodeContext): void {
    const items = Array.isArray(value) ? value : Object.values(value)
    const { isFlow } = this.options
    const isShort = isFlow === null && items.every((item) => !isCollection(item))
    if (context.inFlow || items.length === 0 || isFlow === true || isShort) this.flow(value, context)
    else if (Array.isArray(value)) this.sequence(value, context)
    else this.mapping(value as Readonly<Record<string, unknown>>, context)
  }

  private entries(value: Readonly<Record<string, unknown>>): [unknown, unknown][] {
    return this.options.sortKeys ? sortedEntries(value) : entriesOf(value)
  }

  private flow(value: readonly unknown[] | Readonly<Record<string, unknown>>, context: NodeContext): void {
    const indent = this.nestedIndent(context.indent, true)
    const inner = { indent, inFlow: true }
    const isList = Array.isArray(value)
    this.writeIndicator(isList ? '[' : '{', { needsBlank: true, isSeparator: true })
    const items = isList
      ? value.map((item) => [undefined, item] as const)
      : this.entries(value as Readonly<Record<string, unknown>>)
    for (const [index, [key, item]] of items.entries()) {
      if (index > 0) this.writeIndicator(',')
      if (this.column > this.width) this.indentTo(indent)
      if (key !== undefined) {
        this.scalar(key, { ...inner, isKey: true })
        this.writeIndicator(':')
      }
      this.node(item, inner)
    }
    this.writeIndicator(isList ? ']' : '}')
  }

  private sequence(items: readonly unknown[], context: NodeContext): void {
    // A list that is a mapping value is not indented: its dashes align with the key.
    const isIndentless = context.isMappingValue && !this.isIndentation
    const indent = isIndentless ? context.indent : this.nestedIndent(context.indent, false)
    for (const item of items) {
      this.indentTo(indent)
      this.writeIndicator('-', { needsBlank: true, isIndentation: true })
      this.node(item, { indent, inFlow: false })
    }
  }

  private mapping(value: Readonly<Record<string, unknown>>, context: NodeContext): void {
    const indent = this.nestedIndent(context.indent, false)
    for (const [key, item] of this.entries(value)) {
      this.indentTo(indent)
      const isSimple = typeof key !== 'string' || (key.length < 128 && !key.includes('\n'))
      if (!isSimple) this.writeIndicator('?', { needsBlank: true, isIndentation: true })
      this.scalar(key, { indent, inFlow: false, isKey: isSimple })
      if (!isSimple) this.indentTo(indent)
      this.writeIndicator(':', { isIndentation: !isSimple })
      this.node(item, { indent, inFlow: false, isMappingValue: true })
    }
  }

  private scalar(value: unknown, { indent, inFlow, isKey = false }: NodeContext): void {
    const inner = this.nestedIndent(indent, true)
    const { isPlain, isSingleQuoted } = typeof value === 'string' ? analyseScalar(value, inFlow) : anyStyle
    if (typeof value !== 'string') this.plain(plainText(value), inner, false)
    else if (isPlain && !parsesAsNonString(value)) this.plain(value, inner, !isKey)
    else if (isSingleQuoted && !(isKey && value.includes('\n'))) this.singleQuoted(value, inner, !isKey)
    else this.doubleQuoted(value, inner, !isKey)
  }

  private plain(text: string, indent: number, mayBreak: boolean): void {
    if (!this.isSeparated) this.put(' ')
    this.isSeparated = false
    this.isIndentation = false
    for (const part of text.split(/( +)/)) {
      if (part === ' ' && mayBreak && this.column > this.width) this.breakLine(indent)
      else this.put(part)
    }
  }

  private singleQuoted(text: string, indent: number, mayBreak: boolean): void {
    this.writeIndicator("'", { needsBlank: true })
    const parts = text.replaceAll("'", "''").split(/( +|\n+)/)
    for (const [index, part] of parts.entries()) {
      const isInside = parts.slice(0, index).some(Boolean) && parts.slice(index + 1).some(Boolean)
      if (part.startsWith('\n')) {
        for (let line = 0; line <= part.length; line++) this.newLine()
        this.breakLine(indent)
      } else if (part === ' ' && mayBreak && this.column > this.width && isInside) this.breakLine(indent)
      else this.put(part)
    }
    this.writeIndicator("'")
  }

  private breakLine(indent: number): void {
    this.indentTo(indent)
    this.isSeparated = false
    this.isIndentation = false
  }

  /** Writes a double-quoted scalar. Escapes special characters and folds long lines at spaces, as libyaml does. */
  private doubleQuoted(text: string, indent: number, mayBreak: boolean): void {
    this.writeIndicator('"', { needsBlank: true })
    const chars = [...text]
    let wasSpace = false
    for (const [index, char] of chars.entries()) {
      const isInside = index > 0 && index < chars.length - 1
      if (char === ' ' && mayBreak && isInside && !wasSpace && this.column > this.width) {
        this.breakLine(indent)
        if (chars[index + 1] === ' ') this.put('\\')
      } else this.put(escapeOf(char) ?? char)
      wasSpace = char === ' '
    }
    this.writeIndicator('"')
  }
}

const anyStyle = { isPlain: true, isSingleQuoted: true }

type Collection = readonly unknown[] | Readonly<Record<string, unknown>>

const isCollection = (value: unknown): value is Collection => Array.isArray(value) || isMapping(value)

function plainText(value: unknown): string {
  if (value === null) return 'null'
  if (typeof value === 'boolean') return String(value)
  if (value instanceof Temporal) return value.isoformat(' ')
  if (value instanceof Float) return floatText(value)
  if (typeof value === 'number')
    return Number.isFinite(value) ? numberText(value) : numberText(value).replace(/^(-?)/, '$1.')
  defined(value)
  return fail(`a ${typeof value} cannot be written as YAML`)
}

const escapes: Readonly<Record<string, string>> = {
  ...{
    '\0': '0',
    '\x07': 'a',
    '\b': 'b',
    '\t': 't',
    '\n': 'n',
    '\v': 'v',
    '\f': 'f',
    '\r': 'r',
    '\x1b': 'e',
  },
  ...{ '"': '"', '\\': '\\', '\x85': 'N', '\u2028': 'L', '\u2029': 'P' },
}

function escapeOf(char: string): string | undefined {
  if (Object.hasOwn(escapes, char)) return `\\${escapes[char]}`
  if (/^[\x20-\x7e\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd]$/.test(char)) return undefined
  const code = char.codePointAt(0)!.toString(16).toUpperCase()
  if (code.length <= 2) return `\\x${code.padStart(2, '0')}`
  return code.length <= 4 ? `\\u${code.padStart(4, '0')}` : `\\U${code.padStart(8, '0')}`
}
