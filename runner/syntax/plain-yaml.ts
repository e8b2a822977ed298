import type { Report } from '../errors.js'
import { maxLength } from '../json.js'
import type { SourceFile } from '../source.js'
import { dedupeEntries } from './mapping.js'
import type { MappingEntry, MappingNode, Node, SequenceNode } from './node.js'
import { readBlockScalar } from './plain-block.js'
import {
  type Cursor,
  emptyNode,
  expect,
  fallBack,
  plainNode,
  quotedNode,
  skipLines,
  skipSpaces,
} from './plain-scalars.js'

/*
 * A fast parser for the subset of YAML that almost all files use: block mappings and lists, single-line values, block scalars
 * and JSON. It is about ten times as fast as a full YAML parser. It gives up on anything else, such as an anchor, a tag, a
 * multi-line plain or quoted scalar, or a syntax error. The caller then falls back to the full parser.
 */

/** The nesting limit. Deeper documents, which are very rare, go to the full parser. */
const maxDepth = 40
const unsupportedChars = /[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ud800-\ufefe\uff00-\uffff]|\x85/

/** Parses a document. Returns undefined if the file is empty or uses YAML outside the supported subset. */
export function readPlainYaml(file: SourceFile, report: Report): Node | undefined {
  if (file.text.length > maxLength || !file.text.endsWith('\n') || unsupportedChars.test(file.text))
    return undefined
  const cursor: Cursor = { file, text: file.text, at: 0, line: 0, end: 0, indent: 0, depth: 0, warnings: [] }
  if (file.text.startsWith('---\n')) cursor.at = 4
  try {
    nextLine(cursor)
    if (cursor.indent < 0) return undefined
    const node = '[{'.includes(cursor.text[cursor.at]!) ? inline(cursor, -1) : blockNode(cursor)
    if (cursor.indent >= 0) return undefined
    for (const trap of cursor.warnings) report(trap)
    return node
  } catch (error) {
    if (error === fallBack) return undefined
    throw error
  }
}

const blank = /(?: *(?:#[^\n]*)?\n)*/y

/** Advances to the first character of the next line with content. Sets `indent` to its column, or to -1 at the end. */
function nextLine(cursor: Cursor): void {
  blank.lastIndex = cursor.at
  blank.exec(cursor.text)
  cursor.line = blank.lastIndex
  cursor.at = cursor.line
  skipSpaces(cursor)
  cursor.indent = cursor.at >= cursor.text.length ? -1 : cursor.at - cursor.line
}

/** Records that a value's line ends at `at`, and advances to the next line. */
function endLine(cursor: Cursor, at: number): void {
  cursor.end = at
  cursor.at = at
  nextLine(cursor)
}

function isDash({ text, at }: Cursor): boolean {
  return text[at] === '-' && (text[at + 1] === ' ' || text[at + 1] === '\n')
}

/** Parses the block sequence or mapping at the cursor. All its entries must start in the same column. */
function blockNode(cursor: Cursor): Node {
  if (++cursor.depth > maxDepth) throw fallBack
  const node = isDash(cursor) ? sequence(cursor, cursor.indent) : mapping(cursor, cursor.at - cursor.line)
  cursor.depth--
  return node
}

function sequence(cursor: Cursor, indent: number): SequenceNode {
  const start = cursor.at
  const items: Node[] = []
  while (cursor.indent === indent && isDash(cursor)) {
    cursor.at++
    skipSpaces(cursor)
    if (cursor.text[cursor.at] === '\n') throw fallBack
    const isMapping = keyAt(cursor) !== undefined
    items.push(isMapping ? blockNode(cursor) : inline(cursor, indent))
    if (cursor.indent > indent) throw fallBack
  }
  return { kind: 'sequence', items, span: { file: cursor.file, start, end: cursor.end } }
}

function mapping(cursor: Cursor, indent: number): MappingNode {
  const start = cursor.at
  const entries: MappingEntry[] = []
  do {
    const key = keyAt(cursor)
    if (!key) throw fallBack
    cursor.at = key.end
    entries.push({ key: key.text, keySpan: key.span, value: valueAfter(cursor, indent) })
    if (cursor.indent > indent) throw fallBack
  } while (cursor.indent === indent && !isDash(cursor))
  if (cursor.indent === indent) throw fallBack
  const uniqueEntries = dedupeEntries(entries, () => {
    throw fallBack
  })
  return { kind: 'mapping', entries: uniqueEntries, span: { file: cursor.file, start, end: cursor.end } }
}

const restOfLine = / *(?:(?<= )#[^\n]*)?\n/y

/** Parses the value after a colon, on the same line or below it. Leaves the cursor on the following line. */
function valueAfter(cursor: Cursor, indent: number): Node {
  const colon = cursor.at
  restOfLine.lastIndex = colon
  if (!restOfLine.test(cursor.text)) {
    skipSpaces(cursor)
    return inline(cursor, indent)
  }
  endLine(cursor, restOfLine.lastIndex)
  if (cursor.indent > indent || (cursor.indent === indent && isDash(cursor))) return blockNode(cursor)
  // The position of an empty value depends on trailing spaces and comments, so leave those cases to the full parser.
  if (cursor.text[colon] !== '\n') throw fallBack
  return emptyNode(cursor, colon)
}

/** Parses an inline value or a block scalar. Falls back if a more-indented line follows, which would continue the value. */
function inline(cursor: Cursor, indent: number): Node {
  const first = cursor.text[cursor.at]!
  if (first === '|' || first === '>') {
    const node = readBlockScalar(cursor, indent)
    endLine(cursor, node.span.end)
    return node
  }
  const node =
    first === '[' || first === '{' || first === '"' || first === "'" ? flow(cursor) : plainNode(cursor, false)
  restOfLine.lastIndex = cursor.at
  if (!restOfLine.test(cursor.text)) throw fallBack
  endLine(cursor, restOfLine.lastIndex)
  if (cursor.indent > indent) throw fallBack
  return node
}

const plainKey = /[A-Za-z0-9_./](?:[\w./-]| (?=[\w./-]))*(?=:[ \n])/y
const quotedKey = /(?:"[^"\\\n]*"|'[^'\n]*')(?=:[ \n])/y
/** Matches a quoted key in a flow mapping. As in JSON, no space is needed after the colon. */
const flowKey = /(?:"[^"\\\n]*"|'[^'\n]*')(?=:)/y

interface Key {
  readonly text: string
  readonly span: MappingEntry['keySpan']
  /** The offset after the colon. */
  readonly end: number
}

function keyAt({ file, text, at }: Cursor, quoted = quotedKey): Key | undefined {
  const isQuoted = text[at] === '"' || text[at] === "'"
  const rule = isQuoted ? quoted : plainKey
  rule.lastIndex = at
  const found = rule.exec(text)?.[0]
  if (found === undefined || found.length > 500) return undefined
  const end = at + found.length
  return { text: isQuoted ? found.slice(1, -1) : found, span: { file, start: at, end }, end: end + 1 }
}

/** Parses a flow collection, or a scalar inside one. */
function flow(cursor: Cursor): Node {
  const { text, at } = cursor
  const first = text[at]
  if (first === '"' || first === "'") return quotedNode(cursor)
  if (first !== '[' && first !== '{') return plainNode(cursor, true)
  if (++cursor.depth > maxDepth) throw fallBack
  const node = first === '[' ? flowSequence(cursor) : flowMapping(cursor)
  cursor.depth--
  return node
}

function flowSequence(cursor: Cursor): Node {
  const start = cursor.at
  const items: Node[] = []
  members(cursor, ']', () => items.push(flow(cursor)))
  return { kind: 'sequence', items, span: { file: cursor.file, start, end: cursor.at } }
}

function flowMapping(cursor: Cursor): Node {
  const start = cursor.at
  const entries: MappingEntry[] = []
  members(cursor, '}', () => {
    const key = keyAt(cursor, flowKey)
    if (!key) throw fallBack
    cursor.at = key.end
    skipLines(cursor)
    entries.push({ key: key.text, keySpan: key.span, value: flow(cursor) })
  })
  const uniqueEntries = dedupeEntries(entries, () => {
    throw fallBack
  })
  return { kind: 'mapping', entries: uniqueEntries, span: { file: cursor.file, start, end: cursor.at } }
}

/** Parses the comma-separated members between brackets. */
function members(cursor: Cursor, close: ']' | '}', read: () => void): void {
  cursor.at++
  skipLines(cursor)
  if (cursor.text[cursor.at] === close) {
    cursor.at++
    return
  }
  for (;;) {
    read()
    skipLines(cursor)
    if (cursor.text[cursor.at] === close) break
    expect(cursor, ',')
    skipLines(cursor)
  }
  cursor.at++
}
