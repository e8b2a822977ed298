import type { Diagnostic } from '../errors.js'
import type { SourceFile } from '../source.js'
import type { ScalarNode } from './node.js'
import { resolvePlain } from './scalars.js'

/** The parser's position in a file. */
export interface Cursor {
  readonly file: SourceFile
  readonly text: string
  at: number
  /** The offset of the current line. */
  line: number
  /** The offset at which the line of the last value ended. */
  end: number
  /** The column of the line's first non-space character, or -1 at the end of the file. */
  indent: number
  depth: number
  /** Warnings about surprising values. They are reported only if the fast parser handles the whole file. */
  readonly warnings: Diagnostic[]
}

/** Thrown on the first construct that the fast parser does not support, to fall back to the full parser. */
export const fallBack = new Error('not the plain part of YAML')

export function expect(cursor: Cursor, letter: string): void {
  if (cursor.text[cursor.at] !== letter) throw fallBack
  cursor.at++
}

export function skipSpaces(cursor: Cursor): void {
  while (cursor.text.charCodeAt(cursor.at) === 32) cursor.at++
}

const space = /[ \n]*/y

/** Skips spaces and newlines inside brackets. Falls back on a line that starts with `---` or `...`, which ends a document. */
export function skipLines(cursor: Cursor): void {
  space.lastIndex = cursor.at
  space.exec(cursor.text)
  cursor.at = space.lastIndex
  if (
    cursor.text[cursor.at - 1] === '\n' &&
    /^(?:---|\.\.\.)$/.test(cursor.text.slice(cursor.at, cursor.at + 3))
  )
    throw fallBack
}

/** Matches the YAML indicators that cannot start a plain scalar. */
const indicators = /[-?:](?=[\s,[\]{}]|$)|[?,[\]{}#&*!|>'"%@`]/y
const blockText = /[^\n]*/y
const flowText = /[^\n,[\]{}]*/y

/** Parses an unquoted scalar, up to the end of the line or, in a flow collection, up to the next delimiter. */
export function plainNode(cursor: Cursor, isFlow: boolean): ScalarNode {
  const { file, text, at: start } = cursor
  indicators.lastIndex = start
  if (indicators.test(text)) throw fallBack
  const rule = isFlow ? flowText : blockText
  rule.lastIndex = start
  const line = rule.exec(text)![0]
  const comment = line.indexOf(' #')
  if (comment >= 0 && isFlow) throw fallBack
  const raw = (comment < 0 ? line : line.slice(0, comment)).trimEnd()
  if (raw === '' || /:(?:\s|$)/.test(raw) || hasUnclosedTag(raw)) throw fallBack
  const end = start + raw.length
  cursor.at = end
  const span = { file, start, end }
  const { value, trap, problem } = resolvePlain(raw)
  if (problem) throw fallBack
  if (trap)
    cursor.warnings.push({
      code: 'yaml-trap',
      message: trap,
      span,
      hint: `quote it: "${raw}"`,
      severity: 'warning',
    })
  return { kind: 'scalar', value, style: 'plain', raw, span }
}

/** Whether the text has an unclosed template tag, which means that YAML syntax split it. */
function hasUnclosedTag(text: string): boolean {
  return text.includes('<%') && text.split('<%').length > text.split('%>').length
}

const double = /"(?:[^"\\\n]|\\(?:["\\nt/]|u[0-9a-fA-F]{4}))*"/y
const single = /'(?:[^'\n]|'')*'/y
const escapes: Readonly<Record<string, string>> = { '"': '"', '\\': '\\', n: '\n', t: '\t', '/': '/' }

/** Parses a single-line quoted scalar. */
export function quotedNode(cursor: Cursor): ScalarNode {
  const { file, text, at: start } = cursor
  const isDouble = text[start] === '"'
  const rule = isDouble ? double : single
  rule.lastIndex = start
  const raw = rule.exec(text)?.[0]
  if (raw === undefined) throw fallBack
  const inner = raw.slice(1, -1)
  const value = isDouble
    ? inner.replace(/\\(?:u(.{4})|(.))/g, (_, code: string | undefined, letter: string) =>
        code === undefined ? escapes[letter]! : String.fromCharCode(Number.parseInt(code, 16)),
      )
    : inner.replaceAll("''", "'")
  cursor.at = start + raw.length
  return { kind: 'scalar', value, style: 'quoted', raw, span: { file, start, end: cursor.at } }
}

/** Returns the null node for an omitted value. */
export function emptyNode({ file }: Cursor, at: number): ScalarNode {
  return { kind: 'scalar', value: null, style: 'plain', raw: '', span: { file, start: at, end: at } }
}
