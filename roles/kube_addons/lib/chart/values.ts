import { parseValues } from '../input/scalars.js'

export type Values = Readonly<Record<string, unknown>>

export const isValues = (value: unknown): value is Values =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Merges as Helm merges its `--values`: mappings key by key, and a later list or null replaces the earlier value. */
export const mergeValues = (base: Values, over: Values): Values =>
  Object.fromEntries(
    Object.entries({ ...base, ...over }).map(([key, value]) => {
      const [first, second] = [base[key], over[key]]
      return [key, isValues(first) && isValues(second) ? mergeValues(first, second) : value]
    }),
  )

/** @param given a mapping, or YAML text. @throws Error with the name and the line */
export function valuesOf(name: string, given: unknown): Values {
  const values = (typeof given === 'string' ? parseValues(name, given) : given) ?? {}
  if (!isValues(values)) throw new Error(`${name}: values must be a mapping`)
  return values
}

export const valueAt = (data: unknown, path: readonly string[]): unknown =>
  path.reduce((inner, key) => Object(inner)[key], data)
