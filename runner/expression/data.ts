import { types } from 'node:util'
import { Secret } from '../secrets/secret.js'
import { entriesOf, mappingOf } from '../syntax/key-order.js'
import { EvaluationError } from './compiled.js'
import { Float } from './float.js'

/** Values that are already validated and deeply frozen, so they need not be traversed again. */
const sealed = new WeakSet<object>()
/** The sealed values that contain a secret at any depth. */
const withSecrets = new WeakSet<object>()
/** Maps each value in `withSecrets` to a copy with all secrets in plaintext. */
const revealed = new WeakMap<object, object>()

/** The nesting limit. Real data never reaches it, but cyclic data does. */
const maxDepth = 200

/**
 * Checks that a value is plain data (strings, numbers, booleans, null, lists, objects, secrets, markers such as
 * `omit`) and freezes it, so that one expression cannot modify the input of another. Lazy views are copied.
 * @throws EvaluationError for functions, Sets, Maps, dates, cycles and the like
 */
export function seal(value: unknown, depth = 0): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value
  if (value === undefined || value instanceof Secret || Buffer.isBuffer(value)) return value
  if (typeof value === 'symbol' || value instanceof Float) return value
  if (typeof value !== 'object') throw notDataError(value)
  if (sealed.has(value)) return value
  if (isPrototype(value)) throw notDataError(value)
  if (depth > maxDepth) throw new EvaluationError('this value refers to itself, or is nested too deeply')
  const copy = Array.isArray(value) ? sealArray(value, depth) : sealObject(value, depth)
  sealed.add(copy)
  if (Object.values(copy).some(hasSecret)) withSecrets.add(copy)
  return copy
}

const hasSecret = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && (value instanceof Secret || withSecrets.has(value))

/**
 * Detects built-in prototypes, which `o[key]` returns if a host supplies the key `__proto__`. They must not be frozen
 * or mistaken for empty data.
 */
function isPrototype(value: object): boolean {
  if (types.isProxy(value)) return false
  const descriptor = Object.getOwnPropertyDescriptor(value, 'constructor')
  return descriptor !== undefined && !descriptor.enumerable && typeof descriptor.value === 'function'
}

function sealArray(value: readonly unknown[], depth: number): object {
  const items = Array.from(value, (item) => seal(item, depth + 1))
  const same = !types.isProxy(value) && items.every((item, index) => Object.is(item, value[index]))
  return Object.freeze(same ? value : items)
}

function sealObject(value: object, depth: number): object {
  const prototype = Object.getPrototypeOf(value)
  if (prototype !== null && prototype !== Object.prototype) throw notDataError(value)
  const entries = entriesOf(value)
  let same = !isLazy(value)
  for (const entry of entries) {
    const inner = seal(entry[1], depth + 1)
    same &&= Object.is(inner, entry[1])
    entry[1] = inner
  }
  return Object.freeze(same ? value : mappingOf(entries))
}

/** Whether the value computes its members on access, as `hostvars` does. Such views must not be traversed. */
export function isLazy(value: unknown): boolean {
  if (value === null || typeof value !== 'object' || sealed.has(value)) return false
  return (
    types.isProxy(value) || Object.keys(value).some((key) => Object.getOwnPropertyDescriptor(value, key)!.get)
  )
}

/** Returns the value with its secrets in plaintext. Expressions need this: `'a' + secret` must not yield `a***`. */
export function reveal(value: unknown): unknown {
  if (value instanceof Secret) return value.reveal()
  if (!hasSecret(value)) return value
  return revealed.getOrInsertComputed(value as object, revealInside)
}

function revealInside(value: object): object {
  const plain = Array.isArray(value)
    ? value.map(reveal)
    : mappingOf(entriesOf(value).map(([key, inner]) => [key, reveal(inner)]))
  sealed.add(Object.freeze(plain))
  return plain
}

function notDataError(value: unknown): EvaluationError {
  const name = kind(value)
  const hint = hints[name]
  return new EvaluationError(`the result is a ${name}, not plain data`, undefined, hint)
}

function kind(value: unknown): string {
  if (typeof value !== 'object') return typeof value
  if (value !== null && isPrototype(value)) return 'prototype'
  return Object.prototype.toString.call(value).slice(8, -1)
}

const hints: Readonly<Record<string, string>> = {
  function: 'call it: add ()',
  Set: 'make it a list: [...x]',
  Map: 'make it an object: Object.fromEntries(x)',
  Date: 'make it text: x.toISOString()',
  bigint: 'make it a number or text: Number(x), String(x)',
  RegExp: 'make it text: x.source',
}
