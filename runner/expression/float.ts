import { entriesOf, mappingOf } from '../syntax/key-order.js'

/** Whether this process has created a `Float`. Most runs create none and can skip searching their data. */
let isUsed = false

/**
 * A whole number that is a float in Python, and so prints as `8.0`. Only Jinja sees this wrapper, so that
 * `php{{ version }}` renders as in Ansible. All other code sees a plain number.
 */
export class Float extends Number {
  constructor(value: number) {
    super(value)
    isUsed = true
  }

  get value(): number {
    return this.valueOf()
  }

  override toString(): string {
    return Math.abs(this.value) < 1e16 ? `${this.value}.0` : this.value.toExponential()
  }
}

/** An integer beyond 2^53. Jinja sees the exact digits; all other code sees the nearest number. */
export class LargeInteger extends Float {
  constructor(readonly exact: bigint) {
    super(Number(exact))
  }

  override toString(): string {
    return String(this.exact)
  }
}

export const integer = (value: bigint): number | LargeInteger =>
  Number.isSafeInteger(Number(value)) ? Number(value) : new LargeInteger(value)

/** Converts an integer of any size to a bigint. Returns undefined for other values. */
export const toBigInt = (value: unknown): bigint | undefined =>
  value instanceof LargeInteger
    ? value.exact
    : Number.isSafeInteger(value)
      ? BigInt(value as number)
      : undefined

const keyMark = '__tsplay_key_'

/** `JSON.parse` that keeps the digits of large integers, and the order of keys that are digits. */
// biome-ignore lint/suspicious/noExplicitAny: as in the reviver of JSON.parse
export function parseJson(text: string, revive?: (value: any) => unknown): unknown {
  if (!/\d{16}|"\d+"\s*:/.test(text)) return JSON.parse(text, revive && ((_, value) => revive(value)))
  const marked = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"(?:\s*:)?|[-\d][\d.eE+-]*/g, (token) =>
    /^-?\d{16,}$/.test(token)
      ? `{"__tsplay_integer":"${token}"}`
      : token.replace(/^"(?=\d+"\s*:)/, `"${keyMark}`),
  )
  return JSON.parse(marked, (_, parsed) => {
    const hasMarks =
      typeof parsed === 'object' && Object.keys(parsed ?? {}).some((key) => key.startsWith(keyMark))
    const value: typeof parsed = hasMarks
      ? mappingOf(Object.entries(parsed).map(([key, inner]) => [key.replace(keyMark, ''), inner]))
      : parsed
    if (/^-?\d+$/.test(value?.__tsplay_integer)) return integer(BigInt(value.__tsplay_integer))
    return revive ? revive(value) : value
  })
}

/** Cache of the results of `withoutFloats`. */
const plainCache = new WeakMap<object, unknown>()

/** Replaces each `Float` in sealed data with a plain number. */
export function withoutFloats(value: unknown): unknown {
  if (!isUsed || value === null || typeof value !== 'object') return value
  if (value instanceof Float) return value.value
  // An unfrozen object is either a lazy view, which must not be traversed, or not data.
  if (!Object.isFrozen(value)) return value
  if (!plainCache.has(value)) plainCache.set(value, withoutFloatsInside(value))
  return plainCache.get(value)
}

function withoutFloatsInside(value: object): unknown {
  const prototype: unknown = Object.getPrototypeOf(value)
  if (!Array.isArray(value) && prototype !== null && prototype !== Object.prototype) return value
  const entries = entriesOf(value).map(([key, inner]) => [key, inner, withoutFloats(inner)] as const)
  if (entries.every(([, inner, clear]) => Object.is(inner, clear))) return value
  return Object.freeze(
    Array.isArray(value)
      ? entries.map(([, , inner]) => inner)
      : mappingOf(entries.map(([key, , inner]) => [key, inner])),
  )
}

/**
 * Converts each `Float` in a module's arguments to a string, because Ansible modules coerce arguments to
 * the type they need. Floats nested in mappings always become numbers.
 */
export function floatsAsText(values: unknown): unknown {
  if (!isUsed || typeof values !== 'object' || values === null) return values
  const convert = (value: unknown): unknown => {
    if (value instanceof Float) return String(value)
    return Array.isArray(value) ? value.map(convert) : withoutFloats(value)
  }
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, convert(value)]))
}
