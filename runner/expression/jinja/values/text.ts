import { types } from 'node:util'
import { entriesOf } from '../../../syntax/key-order.js'
import { defined, Float, fail, isMapping, Members, Missing } from './values.js'

/** Python's `str(value)`. */
export function toText(value: unknown): string {
  return typeof value === 'string' ? value : representation(value)
}

/** Python's `repr(value)`. */
export function representation(value: unknown): string {
  if (typeof value === 'string') return quoted(value)
  if (typeof value === 'number') return numberText(value)
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  if (value === null) return 'None'
  if (value instanceof Float) return floatText(value)
  if (Array.isArray(value)) return `[${value.map(representation).join(', ')}]`
  if (isMapping(value)) {
    const entries = entriesOf(value).map(([key, inner]) => `${representation(key)}: ${representation(inner)}`)
    return `{${entries.join(', ')}}`
  }
  if (value instanceof Missing) return ''
  if (value instanceof Members && value.toString !== Object.prototype.toString) return value.toString()
  defined(value)
  if (Buffer.isBuffer(value)) return value.toString()
  return fail(`a ${types.isProxy(value) ? 'view' : typeof value} cannot be printed`)
}

export const floatText = (value: Float): string => String(value)

export function numberText(value: number): string {
  if (Number.isNaN(value)) return 'nan'
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf'
  const size = Math.abs(value)
  if (Number.isInteger(value)) return size >= 1e21 ? BigInt(value).toString() : String(value)
  // Python switches to exponent notation below 1e-4, earlier than JavaScript, and pads the exponent to two digits.
  return size < 1e-4 ? value.toExponential().replace(/e([-+])(\d)$/, 'e$10$2') : String(value)
}

const escapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\\': '\\\\' }

function quoted(text: string): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'"
  const inner = text.replace(
    /[\x00-\x1f\x7f-\xa0\\]/g,
    (char) => escapes[char] ?? `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`,
  )
  return quote + (quote === "'" ? inner.replaceAll("'", "\\'") : inner) + quote
}
