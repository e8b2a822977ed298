import { sumBy } from '../../../../sum.js'
import { contains, order } from '../../values/compare.js'
import { fail, isMapping, numberOf, toList, toMapping, toNumber } from '../../values/values.js'
import { dumpJson } from '../json.js'

/** A compiled JMESPath expression. */
export type Query = (value: unknown) => unknown
type Run = (args: readonly unknown[]) => unknown

const sum = (value: unknown): number => sumBy(toList(value), toNumber)

/** Returns the largest (sign 1) or smallest (sign -1) item, compared by the result of `by`. */
function extreme(sign: 1 | -1, list: unknown, by: Query = (item) => item): unknown {
  return toList(list).reduce<unknown>(
    (best, item, index) => (index > 0 && sign * order(by(item), by(best)) <= 0 ? best : item),
    null,
  )
}

const sorted = (list: unknown, by: Query = (item) => item): unknown[] =>
  [...toList(list)].sort((a, b) => order(by(a), by(b)))

function typeOf(value: unknown): string {
  if (value === null || value === undefined) return 'null'
  if (Array.isArray(value)) return 'array'
  if (numberOf(value) !== undefined && typeof value !== 'boolean') return 'number'
  return isMapping(value) ? 'object' : typeof value
}

/** The built-in JMESPath functions. */
const functions: Readonly<Record<string, Run>> = {
  abs: ([x]) => Math.abs(toNumber(x)),
  avg: ([list]) => (toList(list).length === 0 ? null : sum(list) / toList(list).length),
  ceil: ([x]) => Math.ceil(toNumber(x)),
  contains: ([all, x]) => (typeof all === 'string' && typeof x !== 'string' ? false : contains(all, x)),
  ends_with: ([text, end]) => String(text).endsWith(String(end)),
  floor: ([x]) => Math.floor(toNumber(x)),
  join: ([glue, list]) => toList(list).join(String(glue)),
  keys: ([map]) => Object.keys(toMapping(map)),
  length: ([x]) => toList(x).length,
  map: ([by, list]) => toList(list).map((item) => (by as Query)(item) ?? null),
  max: ([list]) => extreme(1, list),
  max_by: ([list, by]) => extreme(1, list, by as Query),
  merge: (maps) => Object.assign({}, ...maps.map(toMapping)) as unknown,
  min: ([list]) => extreme(-1, list),
  min_by: ([list, by]) => extreme(-1, list, by as Query),
  not_null: (all) => all.find((value) => value !== null) ?? null,
  reverse: ([x]) => (typeof x === 'string' ? [...x].reverse().join('') : toList(x).toReversed()),
  sort: ([list]) => sorted(list),
  sort_by: ([list, by]) => sorted(list, by as Query),
  starts_with: ([text, start]) => String(text).startsWith(String(start)),
  sum: ([list]) => sum(list),
  to_array: ([x]) => (Array.isArray(x) ? x : [x]),
  to_number: ([x]) => (typeof x === 'number' ? x : /^-?\d+(\.\d+)?$/.test(String(x)) ? Number(x) : null),
  to_string: ([x]) => (typeof x === 'string' ? x : dumpJson(x, { separators: [',', ':'] })),
  type: ([x]) => typeOf(x),
  values: ([map]) => Object.values(toMapping(map)),
}

export function callFunction(name: string, args: readonly unknown[]): unknown {
  return Object.hasOwn(functions, name)
    ? functions[name]!(args)
    : fail(`json_query: unknown function ${name}`)
}
