import { parse, stringify, TomlError, type TomlTable, type TomlValue } from 'smol-toml'

export type { TomlTable, TomlValue }

/**
 * Parses TOML. Integers become bigints, so that they stay distinct from floats.
 * @throws SyntaxError with the line and the reason, but without the text, which may contain secrets
 */
export function parseToml(text: string): TomlTable {
  try {
    return parse(text, { integersAsBigInt: true })
  } catch (error) {
    if (!(error instanceof TomlError)) throw error
    const reason = error.message.split('\n')[0]!.replace('Invalid TOML document: ', '')
    throw new SyntaxError(`line ${error.line}: ${reason}`)
  }
}

export const isTomlTable = (value: unknown): value is TomlTable =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Date)

/** Formats a dotted key. */
export const tomlKey = (path: readonly string[]): string =>
  path.map((key) => (/^[\w-]+$/.test(key) ? key : tomlValue(key))).join('.')

/** Formats a value on one line. */
export function tomlValue(value: TomlValue): string {
  if (Array.isArray(value)) return `[${value.map(tomlValue).join(', ')}]`
  if (!isTomlTable(value))
    return stringify({ v: value }, { numbersAsFloat: true }).slice('v = '.length).trimEnd()
  const entries = Object.entries(value).map(([key, each]) => `${tomlKey([key])} = ${tomlValue(each)}`)
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`
}
