import { maskSecrets } from 'tsplay/kit'
import type { Setting } from '../state/request.js'

export type Leaf = readonly [name: string, value: string]

/** Flattens nested data into paths and values. A list item `{ name, value }` is treated as a key with its value. */
export function leavesOf(path: string, value: unknown): Leaf[] {
  if (value === null || value === undefined) return []
  if (typeof value !== 'object') return [[path, String(value)]]
  if (!Array.isArray(value))
    return Object.entries(value).flatMap(([key, inner]) => leavesOf(path ? `${path}.${key}` : key, inner))
  return value.flatMap((item, at) => {
    if (typeof item?.name === 'string' && 'value' in item) return leavesOf(`${path}.${item.name}`, item.value)
    return leavesOf(typeof item === 'object' ? `${path}[${at}]` : path, item)
  })
}

function valuesOf(leaves: readonly Leaf[]): Map<string, string> {
  const values = new Map<string, string>()
  for (const [name, value] of leaves)
    values.set(name, values.has(name) ? `${values.get(name)}, ${value}` : value)
  return values
}

function maskedValue(name: string, value: string | undefined): string | null {
  if (value === undefined) return null
  const [key = '', parent = ''] = name.split(/[. ]/).reverse()
  return (maskSecrets(parent, { [key]: value }) as Record<string, string>)[key]!
}

/** Returns the leaves that differ, with secrets masked. */
export function leafChanges(present: readonly Leaf[], wanted: readonly Leaf[]): Setting[] {
  const [before, after] = [valuesOf(present), valuesOf(wanted)]
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name) !== after.get(name))
    .map((name) => ({
      name,
      before: maskedValue(name, before.get(name)),
      after: maskedValue(name, after.get(name)),
    }))
}
