import { entriesOf, hasKey, keysOf, nameOfKey } from '../../../syntax/key-order.js'
import { LargeInteger } from '../../float.js'
import { toText } from './text.js'
import { asText, defined, fail, isMapping, numberOf, Temporal, typeName } from './values.js'

/** Returns two numbers that compare as the values do, for numbers, dates and durations. */
function magnitudes(a: unknown, b: unknown): (number | undefined)[] {
  const isSameScale = a instanceof Temporal && b instanceof Temporal && a.scale === b.scale
  return isSameScale ? [Number(a.micros - b.micros), 0] : [numberOf(a), numberOf(b)]
}

export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b && typeof a !== 'object') return true
  defined(a)
  defined(b)
  if (a instanceof LargeInteger && b instanceof LargeInteger) return a.exact === b.exact
  const [x, y] = magnitudes(a, b)
  if (x !== undefined || y !== undefined) return x === y
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((item, index) => isEqual(item, b[index]))
  if (!isMapping(a) || !isMapping(b)) return a === b
  const keys = keysOf(a)
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => hasKey(b, key) && isEqual(a[keyOf(key)], b[keyOf(key)]))
  )
}

/**
 * Compares two values. The result is negative if `a` sorts first.
 * @throws ValueError for values that Python cannot order, such as a string and a number
 */
export function order(a: unknown, b: unknown): number {
  defined(a)
  defined(b)
  if (a instanceof LargeInteger && b instanceof LargeInteger) return Number(a.exact - b.exact)
  const [x, y] = magnitudes(a, b)
  if (x !== undefined && y !== undefined) return x - y
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : a > b ? 1 : 0
  if (a instanceof Temporal && b instanceof Temporal) fail(`${a.scale} and ${b.scale} have no order`)
  if ([a, b].every((side) => typeof asText(side) === 'string')) return order(asText(a), asText(b))
  if (!Array.isArray(a) || !Array.isArray(b))
    return fail(`${typeName(a)} and ${typeName(b)} have no order: make both text or both numbers`)
  const at = a.findIndex((item, index) => index >= b.length || !isEqual(item, b[index]))
  if (at < 0 || at >= b.length) return a.length - b.length
  return order(a[at], b[at])
}

/** Python's `item in container`. */
export function contains(given: unknown, item: unknown): boolean {
  const container = asText(defined(given))
  defined(item)
  if (typeof container === 'string')
    return typeof item === 'string'
      ? container.includes(item)
      : fail(`only text can be in a text, not ${typeName(item)}`)
  if (Array.isArray(container)) return container.some((each) => isEqual(each, item))
  if (isMapping(container)) return hasKey(container, asKey(item))
  return fail(`'in' needs a list, a mapping or text on its right side, not ${typeName(container)}`)
}

/** Converts a value to a mapping key. Scalars keep their types, and other values become text. */
export const asKey = (value: unknown): unknown =>
  typeof value === 'string' || value === null || numberOf(value) !== undefined ? value : toText(value)

/** Returns the name of the property for a key. */
export const keyOf = (value: unknown): string => nameOfKey(asKey(value))

/** Returns the entries of a mapping, sorted by key. Keys of different types are sorted as text. */
export function sortedEntries(mapping: object): [unknown, unknown][] {
  const entries = entriesOf(mapping)
  const areNumbers = entries.every(([key]) => numberOf(key) !== undefined)
  return entries.sort(([a], [b]) => (areNumbers ? order(a, b) : order(keyOf(a), keyOf(b))))
}

/** Removes duplicates, keeping the first occurrence. */
export function unique(
  items: readonly unknown[],
  by: (item: unknown) => unknown = (item) => item,
): unknown[] {
  const seenStrings = new Set<unknown>()
  const others: unknown[] = []
  return items.filter((item) => {
    const value = defined(by(item))
    // Use a Set for strings, to avoid quadratic time on long lists of names.
    if (typeof value === 'string') return !seenStrings.has(value) && seenStrings.add(value) !== undefined
    return !others.some((other) => isEqual(other, value)) && others.push(value) > 0
  })
}
