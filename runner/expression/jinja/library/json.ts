import { entriesOf } from '../../../syntax/key-order.js'
import { floatText, numberText } from '../values/text.js'
import { defined, Float, isMapping, Temporal } from '../values/values.js'

export interface JsonOptions {
  readonly indent?: string | undefined
  readonly keepsUnicode?: boolean
  readonly sortKeys?: boolean
  /** The item separator and the key-value separator. */
  readonly separators?: readonly [string, string]
}

/** Python's `json.dumps`. By default it adds a space after commas and colons and escapes non-ASCII characters. */
export function dumpJson(value: unknown, options: JsonOptions = {}, level = ''): string {
  const quoted = options.keepsUnicode ? JSON.stringify : asciiString
  if (typeof value === 'string') return quoted(value)
  if (value instanceof Temporal) return quoted(value.isoformat())
  if (value instanceof Float) return floatText(value)
  if (typeof value === 'number') return Number.isFinite(value) ? numberText(value) : notFinite(value)
  const { indent } = options
  const inner = level + (indent ?? '')
  const [comma, colon] = options.separators ?? [indent === undefined ? ', ' : ',', ': ']
  const separator = indent === undefined ? comma : `${comma}\n${inner}`
  const enclose = (parts: readonly string[], [open, close]: string): string => {
    if (parts.length === 0) return open! + close!
    const body = parts.join(separator)
    return indent === undefined ? open! + body + close! : `${open}\n${inner}${body}\n${level}${close}`
  }
  if (Array.isArray(value))
    return enclose(
      value.map((item) => dumpJson(item, options, inner)),
      '[]',
    )
  if (isMapping(value)) {
    const entries = entriesOf(value).map(
      ([key, item]) => [typeof key === 'string' ? key : dumpJson(key), item] as const,
    )
    if (options.sortKeys) entries.sort(([a], [b]) => (a < b ? -1 : 1))
    return enclose(
      entries.map(([key, item]) => quoted(key) + colon + dumpJson(item, options, inner)),
      '{}',
    )
  }
  return String(defined(value))
}

const notFinite = (value: number): string =>
  Number.isNaN(value) ? 'NaN' : value > 0 ? 'Infinity' : '-Infinity'

const asciiString = (text: string): string =>
  JSON.stringify(text).replace(
    /[\x7f-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
