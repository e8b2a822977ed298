import { types } from 'node:util'
import { partialOf } from '../../compiled.js'
import { groupMember } from '../library/attribute.js'
import { methodOf } from '../library/methods.js'
import { keyOf } from '../values/compare.js'
import {
  asText,
  defined,
  isMapping,
  Members,
  numberOf,
  Temporal,
  toList,
  Undefined,
} from '../values/values.js'

/**
 * Evaluates `object.key` or `object[key]`. If a mapping has both a method and a key with that name (such as `items`), dot
 * access returns the method and subscript access returns the value.
 */
export function member(object: unknown, key: unknown, isAttribute: boolean, displayName: string): unknown {
  // A member of an undefined value is also undefined. Errors name the first undefined part of the path.
  if (object instanceof Undefined) return object
  const found = object instanceof Members ? object.member(keyOf(key)) : itemOrMethod(object, key, isAttribute)
  if (found !== undefined) return found
  return object instanceof Temporal && object.text
    ? member(object.text, key, isAttribute, displayName)
    : new Undefined(displayName)
}

/** Returns an item or a method. A null item exists, so it does not fall back to a method. */
function itemOrMethod(object: unknown, key: unknown, isAttribute: boolean): unknown {
  const method = () => (typeof key === 'string' ? methodOf(object, key) : undefined)
  if (isAttribute) return method() ?? itemOf(object, key)
  const item = itemOf(object, key)
  return item === undefined ? method() : item
}

function itemOf(object: unknown, key: unknown): unknown {
  if (typeof object === 'string' || Array.isArray(object)) {
    const index = numberOf(key)
    if (index === undefined) return typeof object === 'string' ? undefined : groupMember(object, key)
    return (typeof object === 'string' ? [...object] : object).at(index)
  }
  if (!isMapping(object)) return undefined
  const name = keyOf(key)
  if (!types.isProxy(object)) return Object.hasOwn(object, name) ? object[name] : undefined
  try {
    // Read a lazy view directly, without `hasOwn`: the read may report that the value is not known yet.
    return object[name]
  } catch (error) {
    return partialOf(error)
  }
}

/** Evaluates `items[from:to:step]`. */
export function slice(given: unknown, bounds: readonly unknown[]): unknown {
  const object = asText(given)
  const items = typeof defined(object) === 'string' ? [...(object as string)] : toList(object)
  const [from, to, step = 1] = bounds.map((bound) => (bound === null ? undefined : numberOf(bound)))
  const picked = step > 0 ? pick(items, from, to, step) : pickBackwards(items, from, to, -step)
  return typeof object === 'string' ? picked.join('') : picked
}

const pick = (items: readonly unknown[], from = 0, to = items.length, step = 1): unknown[] =>
  items.slice(from, to).filter((_, index) => index % step === 0)

function pickBackwards(
  items: readonly unknown[],
  from: number | undefined,
  to: number | undefined,
  step: number,
) {
  const normalizeIndex = (index: number) => (index < 0 ? items.length + index : index)
  const start = from === undefined ? items.length - 1 : Math.min(normalizeIndex(from), items.length - 1)
  const end = to === undefined ? -1 : normalizeIndex(to)
  const picked: unknown[] = []
  for (let index = start; index > end && index >= 0; index -= step) picked.push(items[index])
  return picked
}
