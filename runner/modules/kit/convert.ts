import type { z } from 'zod'
import { toText } from '../../expression/jinja/values/text.js'
import { isMapping } from '../../expression/jinja/values/values.js'
import { parseLimitedJson } from '../../json.js'
import { problemsOf } from './problems.js'

type Values = Readonly<Record<string, unknown>>

/**
 * Coerces arguments as Ansible modules do. A value that the schema rejects is dropped if it is null or empty, and otherwise
 * converted as Ansible would convert it. If no conversion helps, the value is left for the schema to report.
 */
export function coerceAnsibleArgs(schema: z.ZodType, values: unknown): unknown {
  if (typeof values !== 'object' || values === null || Array.isArray(values)) return values
  let current = values as Values
  for (const name of rejectedNames(schema, current)) {
    const converted = conversionsOf(current[name])
      .map((conversion) => withValue(current, name, conversion))
      .find((candidate) => !rejectedNames(schema, candidate).has(name))
    if (converted) current = converted
  }
  return current
}

function rejectedNames(schema: z.ZodType, values: Values): ReadonlySet<string> {
  const parsed = schema.safeParse(values)
  const names = parsed.success ? [] : problemsOf(parsed.error).map(({ path }) => String(path[0] ?? ''))
  return new Set(names.filter((name) => Object.hasOwn(values, name)))
}

function withValue(values: Values, name: string, value: unknown): Values {
  const { [name]: _, ...others } = values
  return value === undefined ? others : { ...values, [name]: value }
}

/** Returns the conversions that Ansible might apply to a value. An undefined entry means that the argument is omitted. */
function conversionsOf(value: unknown): unknown[] {
  if (value === null || value === '') return [undefined]
  // YAML may have parsed a word that the module expects, such as `yes`, as a boolean.
  if (value === true) return ['True', 'yes', 'on', 'true', 1]
  if (value === false) return ['False', 'no', 'off', 'false', 0]
  if (typeof value === 'number') return [String(value), [value]]
  if (typeof value === 'string') {
    const words = value.split(',').map((word) => word.trim())
    return [value.trim(), wholeNumberOf(value), ...parseMapping(value), words]
  }
  if (Array.isArray(value)) {
    const flat = value.flat(9).filter((each) => each !== null && each !== '')
    return [flat, flat.map(toText), flat.map(wholeNumberOf)]
  }
  return [isMapping(value) ? toText(value) : JSON.stringify(value), [value]]
}

/** Converts the text of a whole float or of a large integer. */
const wholeNumberOf = (value: unknown): unknown =>
  typeof value === 'string' && /^-?(?:\d+\.0|\d{16,})$/.test(value) ? Number(value) : value

/** Parses a mapping written as `{"a": 1}` or `a=1, b=2`. */
function parseMapping(value: string): unknown[] {
  if (/^\s*\{/.test(value)) {
    try {
      return [parseLimitedJson(value)]
    } catch {
      return []
    }
  }
  const words = value.split(/[,\s]+/).filter(Boolean)
  if (!words.every((word) => /^[^=]+=/.test(word))) return []
  return [Object.fromEntries(words.map((word) => word.split(/=(.*)/s).slice(0, 2)))]
}
