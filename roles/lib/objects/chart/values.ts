import { isMapping } from 'tsplay/kit'

export type Values = Readonly<Record<string, unknown>>

/** Merges as Helm merges its `--values`: mappings key by key, and a later list or null replaces the earlier value. */
export const mergeValues = (base: Values, over: Values): Values =>
  Object.fromEntries(
    Object.entries({ ...base, ...over }).map(([key, value]) => {
      const [first, second] = [base[key], over[key]]
      return [key, isMapping(first) && isMapping(second) ? mergeValues(first, second) : value]
    }),
  )

export const valueAt = (data: unknown, path: readonly string[]): unknown =>
  path.reduce((inner, key) => Object(inner)[key], data)

/** Returns a copy of data in which `replace` has replaced each scalar. */
export function mapScalars<T>(data: T, replace: (scalar: unknown) => unknown): T {
  if (Array.isArray(data)) return data.map((item) => mapScalars(item, replace)) as T
  if (!isMapping(data)) return (data === null || data === undefined ? data : replace(data)) as T
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, mapScalars(value, replace)]),
  ) as T
}

/** Returns the scalars in data, as text. */
export const scalarsOf = (data: unknown): string[] =>
  typeof data === 'object' || data === undefined
    ? Object.values(data ?? {}).flatMap(scalarsOf)
    : [String(data)]
