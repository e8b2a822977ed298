import { isTomlTable, parseToml, type TomlTable } from 'tsplay/kit'

/** The keys that lead to a table or a value. */
export type Path = readonly string[]

/** A table heading or an entry, with its position in the document. */
export interface Statement {
  /** The path of the last heading; empty at the top of the document. */
  readonly table: Path
  /** The dotted key of an entry; empty for a heading. */
  readonly key: Path
  readonly start: number
  /** The span of an entry's value. */
  readonly valueStart: number
  readonly valueEnd: number
  /** The end of the last line, after any comment and before the line break. */
  readonly end: number
}

/** Returns the data of a text, or undefined if it is not valid TOML. */
export function tryParse(text: string): TomlTable | undefined {
  try {
    return parseToml(text)
  } catch (error) {
    if (error instanceof SyntaxError) return undefined
    throw error
  }
}

/** Returns the keys that lead to the only leaf of the data. */
function onlyPath(data: unknown): Path {
  const [entry] = isTomlTable(data) ? Object.entries(data) : []
  return entry === undefined ? [] : [entry[0], ...onlyPath(entry[1])]
}

/** Splits a dotted key. */
export const pathOf = (key: string): Path => onlyPath(parseToml(`${key} = 0`))

/** Returns the first position of a character at which the text before it, followed by `rest`, is valid TOML. */
function firstValidCut(text: string, character: string, rest = ''): number | undefined {
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1))
    if (tryParse(text.slice(0, at) + rest)) return at
  return undefined
}

/**
 * Locates the statements of a valid document. The parser reports no positions, so it is asked about parts of the text:
 * a statement is the shortest run of lines that is valid by itself.
 */
export function statementsOf(document: string): Statement[] {
  const statements: Statement[] = []
  let table: Path = []
  let start = 0
  for (const lineEnd of document.matchAll(/\r?\n|$/g)) {
    const end = lineEnd.index
    const text = document.slice(start, end)
    const data = tryParse(text)
    if (data === undefined) continue
    if (text.trimStart().startsWith('[')) {
      table = onlyPath(data)
      statements.push({ table, key: [], start, valueStart: end, valueEnd: end, end })
    } else if (Object.keys(data).length > 0) {
      const equals = firstValidCut(text, '=', '= 0')!
      const valueStart = end - text.slice(equals + 1).trimStart().length
      const valueEnd = start + text.slice(0, firstValidCut(text, '#')).trimEnd().length
      statements.push({ table, key: pathOf(text.slice(0, equals)), start, valueStart, valueEnd, end })
    }
    start = end + lineEnd[0].length
  }
  return statements
}
