import { isTomlTable, parseToml, type TomlTable, type TomlValue, tomlKey, tomlValue } from 'tsplay/kit'
import { type Path, pathOf, type Statement, statementsOf, tryParse } from './toml-statements.js'

/** Returns the value at a dotted key, if there is one. */
export const valueAt = (data: TomlTable, key: string): TomlValue | undefined => valueAtPath(data, pathOf(key))

const valueAtPath = (data: TomlTable, path: Path) =>
  path.reduce<TomlValue | undefined>((value, key) => (isTomlTable(value) ? value[key] : undefined), data)

function withValue(data: TomlValue | undefined, [key, ...rest]: Path, value: TomlValue): TomlValue {
  if (key === undefined) return value
  const table = isTomlTable(data) ? data : {}
  return { ...table, [key]: withValue(table[key], rest, value) }
}

function sorted(value: TomlValue): TomlValue {
  if (Array.isArray(value)) return value.map(sorted)
  if (!isTomlTable(value)) return value
  const keys = Object.keys(value).sort()
  return Object.fromEntries(keys.map((key) => [key, sorted(value[key]!)]))
}

/** Compares two values, whatever the order of their keys. */
export const isSameData = (a: TomlValue | undefined, b: TomlValue): boolean =>
  a !== undefined && tomlValue(sorted(a)) === tomlValue(sorted(b))

export const lineBreakOf = (document: string): string => (document.includes('\r\n') ? '\r\n' : '\n')

const startsWith = (path: Path, prefix: Path): boolean => prefix.every((key, at) => path[at] === key)
const fullPath = ({ table, key }: Statement): Path => [...table, ...key]
const indentOf = (document: string, { start }: Statement): string => /^[ \t]*/.exec(document.slice(start))![0]
const splice = (document: string, from: number, to: number, text: string): string =>
  document.slice(0, from) + text + document.slice(to)

/** Rewrites the inline tables on the way to a table as dotted keys, because TOML allows no additions to them. */
export function openTable(document: string, table: string): string {
  const [data, path] = [parseToml(document), pathOf(table)]
  const inline = statementsOf(document).find(
    (each) => each.key.length > 0 && startsWith(path, fullPath(each)),
  )
  const value = inline && valueAtPath(data, fullPath(inline))
  if (inline === undefined || !isTomlTable(value)) return document
  const lines = Object.entries(value).map(
    ([key, each]) => `${indentOf(document, inline)}${tomlKey([...inline.key, key])} = ${tomlValue(each)}`,
  )
  return openTable(splice(document, inline.start, inline.valueEnd, lines.join(lineBreakOf(document))), table)
}

/** Lists the edits that may set the value, the least intrusive first. Which of them are valid depends on the other statements. */
function possibleEdits(document: string, table: string, key: string, value: TomlValue): string[] {
  const lineBreak = lineBreakOf(document)
  const parent = table === '' ? [] : pathOf(table)
  const path = [...parent, key]
  const statements = statementsOf(document)
  const entry = statements.find((each) => tomlKey(fullPath(each)) === tomlKey(path))
  if (entry !== undefined) return [splice(document, entry.valueStart, entry.valueEnd, tomlValue(value))]
  const line = (keys: Path) => `${tomlKey(keys)} = ${tomlValue(value)}`
  if (table === '') return [`${line(path)}${lineBreak}${document.trim() === '' ? '' : document}`]
  const insertAfter = (statement: Statement) => {
    const indent = statement.key.length === 0 ? '  ' : indentOf(document, statement)
    const text = lineBreak + indent + line(path.slice(statement.table.length))
    return splice(document, statement.end, statement.end, text)
  }
  const inTable = statements.find(
    (each) => startsWith(fullPath(each), parent) && startsWith(parent, each.table),
  )
  return [
    ...(inTable === undefined ? [] : [insertAfter(inTable)]),
    [document.trimEnd(), '', `[${table}]`, `  ${line([key])}`, ''].join(lineBreak),
  ]
}

/**
 * Sets a key of a table, and keeps the rest of the text, with its comments. The result is parsed and compared with the wanted data.
 * @param table a dotted key, or '' for the top of the document
 * @throws Error if a key on the way is not a table
 */
export function setValue(document: string, table: string, key: string, value: TomlValue): string {
  const data = parseToml(document)
  const wanted = withValue(data, [...(table === '' ? [] : pathOf(table)), key], value)
  if (isSameData(data, wanted)) return document
  const edits = possibleEdits(table === '' ? document : openTable(document, table), table, key, value)
  const edited = edits.find((text) => isSameData(tryParse(text), wanted))
  if (edited === undefined) throw new Error(`cannot set ${key} in [${table}], because that is not a table`)
  return edited
}

/** Removes strings from an array at the top of the document. Keeps the comments between its items where it can. */
export function removeItems(document: string, key: string, unwanted: readonly string[]): string {
  const items = parseToml(document)[key]
  if (!Array.isArray(items)) return document
  const kept = items.filter((item) => !unwanted.some((each) => each === item))
  if (kept.length === items.length) return document
  const plain = setValue(document, '', key, kept)
  const { valueStart, valueEnd } = statementsOf(document).find((each) => tomlKey(fullPath(each)) === key)!
  const list = document
    .slice(valueStart, valueEnd)
    .replace(/#.*|(["'])(.*?)\1[ \t]*,?/g, (found, _, item: string) => (unwanted.includes(item) ? '' : found))
  const careful = splice(document, valueStart, valueEnd, list)
  return isSameData(tryParse(careful), parseToml(plain)) ? careful : plain
}
