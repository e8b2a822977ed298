import { Float, parseJson } from '../expression/float.js'
import { defined } from '../expression/jinja/values/values.js'
import { Secret } from '../secrets/secret.js'
import { entriesOf, mappingOf } from '../syntax/key-order.js'

/**
 * Serializes a value for Python. Reveals secrets, keeps `8.0` a float, and drops omitted values.
 * @param keepsKeyTypes true for controller.py, which reads a mapping with other keys than strings as a list of pairs
 * @throws UndefinedError
 */
export function toJson(value: unknown, keepsKeyTypes = false): string {
  const serialize = (each: unknown): string => toJson(each, keepsKeyTypes)
  const isSerializable = (each: unknown): boolean => each !== undefined && typeof each !== 'symbol'
  if (defined(value) instanceof Float) return String(value)
  if (value instanceof Secret) return JSON.stringify(value.reveal())
  if (Buffer.isBuffer(value)) return JSON.stringify(value.toString('utf8'))
  if (Array.isArray(value)) return `[${value.filter(isSerializable).map(serialize).join(',')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null'
  const entries = entriesOf(value).filter(([, inner]) => isSerializable(inner))
  if (keepsKeyTypes && entries.some(([key]) => typeof key !== 'string'))
    return serialize({ __tsplay_pairs: entries })
  return `{${entries.map(([key, inner]) => `${JSON.stringify(String(key))}:${serialize(inner)}`).join(',')}}`
}

/** Parses a message from controller.py. */
export const fromJson = (text: string): unknown =>
  parseJson(text, (value) => {
    if (Array.isArray(value?.__tsplay_pairs)) return mappingOf(value.__tsplay_pairs)
    return typeof value?.__tsplay_float === 'number' ? new Float(value.__tsplay_float) : value
  })
