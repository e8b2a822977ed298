import { Float, parseJson } from '../expression/float.js'
import { defined } from '../expression/jinja/values/values.js'
import { Secret } from '../secrets/secret.js'

/** Serializes a value for Python. Reveals secrets, keeps `8.0` a float, and drops omitted values. @throws UndefinedError */
export function toJson(value: unknown): string {
  const isSerializable = (each: unknown): boolean => each !== undefined && typeof each !== 'symbol'
  if (defined(value) instanceof Float) return String(value)
  if (value instanceof Secret) return JSON.stringify(value.reveal())
  if (Buffer.isBuffer(value)) return JSON.stringify(value.toString('utf8'))
  if (Array.isArray(value)) return `[${value.filter(isSerializable).map(toJson).join(',')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null'
  const entries = Object.entries(value).filter(([, inner]) => isSerializable(inner))
  return `{${entries.map(([key, inner]) => `${JSON.stringify(key)}:${toJson(inner)}`).join(',')}}`
}

/** Parses a message from controller.py. */
export const fromJson = (text: string): unknown =>
  parseJson(text, (value) =>
    typeof value?.__tsplay_float === 'number' ? new Float(value.__tsplay_float) : value,
  )
