/**
 * Mappings are plain objects, whose keys are strings and which list keys such as `80` first, in ascending order. Python keeps
 * the order and the types of keys. A mapping for which that differs has its keys recorded here, by their property names.
 * Only code for Jinja reads the record.
 */
const recordedKeys = new WeakMap<object, Map<string, unknown>>()

type Entry = readonly [key: unknown, value: unknown]

/** Returns the name of the property that holds the value of a scalar key. */
export function nameOfKey(key: unknown): string {
  if (typeof key === 'boolean') return key ? 'True' : 'False'
  return key === null ? 'None' : String(key)
}

const needsRecord = (key: unknown): boolean => typeof key !== 'string' || (key < ':' && /^\d+$/.test(key))

/** Creates a mapping that keeps the order and the types of its keys. `__proto__` is treated as an ordinary key. */
export function mappingOf(entries: Iterable<Entry>): Record<string, unknown> {
  const all: readonly Entry[] = Array.isArray(entries) ? entries : [...entries]
  if (!all.some(([key]) => needsRecord(key))) return Object.fromEntries(all)
  const mapping = Object.fromEntries(all.map(([key, value]) => [nameOfKey(key), value]))
  recordedKeys.set(mapping, new Map(all.map(([key]) => [nameOfKey(key), key])))
  return mapping
}

/** Returns the keys of a mapping as Python lists them. */
export function keysOf(mapping: object): unknown[] {
  const recorded = recordedKeys.get(mapping)
  return recorded ? [...recorded.values()] : Object.keys(mapping)
}

export function entriesOf(mapping: object): [unknown, unknown][] {
  const recorded = recordedKeys.get(mapping)
  const values = mapping as Readonly<Record<string, unknown>>
  return recorded ? [...recorded].map(([name, key]) => [key, values[name]]) : Object.entries(mapping)
}

/** Whether a mapping has this key. `80` and `'80'` differ, unless the types of its keys are not known. */
export function hasKey(mapping: object, key: unknown): boolean {
  const [name, recorded] = [nameOfKey(key), recordedKeys.get(mapping)]
  if (!Object.hasOwn(mapping, name)) return false
  return !recorded || (typeof recorded.get(name) === 'string') === (typeof key === 'string')
}

export function setKey(mapping: object, key: unknown, value: unknown): void {
  if (needsRecord(key) && !recordedKeys.has(mapping))
    recordedKeys.set(mapping, new Map(Object.keys(mapping).map((name) => [name, name])))
  recordedKeys.get(mapping)?.set(nameOfKey(key), key)
  Object.defineProperty(mapping, nameOfKey(key), {
    value,
    enumerable: true,
    configurable: true,
    writable: true,
  })
}

export function deleteKey(mapping: object, key: unknown): void {
  recordedKeys.get(mapping)?.delete(nameOfKey(key))
  Reflect.deleteProperty(mapping, nameOfKey(key))
}
