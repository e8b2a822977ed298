import { types } from 'node:util'
import { isMapping, Undefined } from '../values/values.js'

/** Resolves a path such as `attribute='a.b.0'`. Returns an `Undefined` if a member is missing. */
export function attributeOf(value: unknown, path: unknown): unknown {
  const found = String(path).split('.').reduce(memberOf, value)
  return found instanceof Undefined && found !== value ? new Undefined(`the member ${path}`) : found
}

/** Returns a single member. Dots in the name are literal. */
export function memberOf(value: unknown, name: unknown): unknown {
  if (value instanceof Undefined) return value
  const key = String(name)
  let found: unknown
  if (Array.isArray(value) && /^-?\d+$/.test(key)) found = value.at(Number(key))
  else if (Array.isArray(value)) found = groupMember(value, key)
  else if (isMapping(value) && (types.isProxy(value) || Object.hasOwn(value, key))) found = value[key]
  return found === undefined ? new Undefined(`the member ${key}`) : found
}

/** Returns the key function for comparing items: the named attribute, or the item itself if no path is given. */
export function attributeReader(path: unknown): (item: unknown) => unknown {
  return path === undefined || path === null ? (item) => item : (item) => attributeOf(item, path)
}

/** Resolves `grouper` and `list`, the names of the two elements of a `groupby` pair. */
export function groupMember(pair: readonly unknown[], name: unknown): unknown {
  const isGroup = pair.length === 2 && Array.isArray(pair[1])
  return isGroup ? pair[['grouper', 'list'].indexOf(String(name))] : undefined
}
