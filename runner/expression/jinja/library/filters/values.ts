import { integer, LargeInteger } from '../../../float.js'
import { toText } from '../../values/text.js'
import {
  defined,
  Float,
  fail,
  float,
  numberOf,
  toNumber,
  truth,
  typeName,
  Undefined,
} from '../../values/values.js'
import { attributeOf } from '../attribute.js'
import { type Definition, define } from '../define.js'

const orDefault = define(
  'default_value boolean',
  (value, given) =>
    value instanceof Undefined || (given.flag('boolean') && !truth(value))
      ? given.get('default_value', '')
      : value,
  { takesUndefined: true },
)

/** Parses a number for the `int` and `float` filters. Returns undefined if the value is not numeric. */
function parseNumber(value: unknown): number | undefined {
  const number = numberOf(value)
  if (number !== undefined || typeof value !== 'string') return number
  const text = value.trim().replaceAll('_', '')
  return /^[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?$/i.test(text) ? Number(text) : undefined
}

const notFinite: ReadonlyMap<string, number> = new Map([
  ['nan', Number.NaN],
  ['inf', Number.POSITIVE_INFINITY],
  ['-inf', Number.NEGATIVE_INFINITY],
])

function toInteger(value: unknown, base: number): number | Float | undefined {
  if (value instanceof LargeInteger) return value
  if (base === 10 && typeof value === 'string' && /^\s*-?\d{16,}\s*$/.test(value))
    return integer(BigInt(value))
  if (base === 10 || typeof value !== 'string') {
    const number = parseNumber(value)
    return number === undefined ? undefined : Math.trunc(number)
  }
  const found = Number.parseInt(value.trim().replace(/^0[xob]/i, ''), base)
  return Number.isNaN(found) ? undefined : found
}

const rounding: Readonly<Record<string, (value: number) => number>> = {
  // Round half to even, as Python does.
  common: (value) => (Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value)),
  ceil: Math.ceil,
  floor: Math.floor,
}

const units = ['', 'K', 'M', 'G', 'T', 'P', 'E', 'Z', 'Y']

/** Filters for booleans, numbers, types and undefined values. */
export const valueFilters: Readonly<Record<string, Definition>> = {
  abs: define('', (value) =>
    value instanceof Float ? new Float(Math.abs(value.value)) : Math.abs(toNumber(value)),
  ),
  attr: define('name', (value, given) => attributeOf(value, given.text('name'))),
  bool: define('', (value) => {
    if (value === null || typeof value === 'boolean') return value ?? false
    const text = typeof value === 'string' ? value.toLowerCase() : numberOf(value)
    return text === 1 || ['yes', 'on', '1', 'true', 't', 'y'].includes(String(text))
  }),
  d: orDefault,
  default: orDefault,
  filesizeformat: define('binary', (value, given) => {
    const isBinary = given.flag('binary')
    const [bytes, step] = [toNumber(value), isBinary ? 1024 : 1000]
    if (bytes === 1) return '1 Byte'
    if (bytes < step) return `${bytes} Bytes`
    const power = Math.min(units.length - 1, Math.floor(Math.log(bytes) / Math.log(step)))
    return `${(bytes / step ** power).toFixed(1)} ${isBinary ? `${units[power]}i` : units[power]!.toLowerCase().replace(/[^k]/, (unit) => unit.toUpperCase())}B`
  }),
  float: define('default', (value, given) => {
    const number = parseNumber(value) ?? notFinite.get(String(value).trim().toLowerCase())
    return number === undefined ? given.get('default', new Float(0)) : float(number)
  }),
  human_readable: define('isbits unit', (value, given) => {
    const [size, unit] = [toNumber(value), given.get('unit', null)]
    const base = given.flag('isbits') ? 'bits' : 'Bytes'
    const power =
      unit === null
        ? size < 1024
          ? 0
          : Math.floor(Math.log2(size) / 10)
        : units.indexOf(toText(unit).toUpperCase().charAt(0))
    const name = power > 0 ? units[power]! + base.charAt(0) : base
    return `${(size / 1024 ** Math.max(0, power)).toFixed(2)} ${given.flag('isbits') && power > 0 ? `${units[power]}b` : name}`
  }),
  human_to_bytes: define('default_unit isbits', (value, given) => {
    const match = /^\s*(\d*\.?\d*)\s*([A-Za-z]+)?\s*$/.exec(toText(value))
    if (!match || match[1] === '') return fail(`human_to_bytes: '${toText(value)}' is not a size`)
    const unit = match[2] ?? toText(given.get('default_unit') ?? 'B')
    const isBits = given.flag('isbits')
    if ((isBits ? /^.B$|[Bb]yte/ : /^.b$|[Bb]it/).test(unit))
      fail(`human_to_bytes: the unit ${unit} needs isbits=${!isBits}`)
    const power = /^b/i.test(unit) ? 0 : units.indexOf(unit.charAt(0).toUpperCase())
    return power < 0
      ? fail(`human_to_bytes: unknown unit ${unit}`)
      : Math.round(Number(match[1]) * 1024 ** power)
  }),
  int: define(
    'default base',
    (value, given) => toInteger(value, given.number('base', 10)) ?? given.get('default', 0),
  ),
  log: define('base', (value, given) =>
    float(Math.log(toNumber(value)) / Math.log(given.number('base', Math.E))),
  ),
  mandatory: define(
    'msg',
    (value, given) =>
      value instanceof Undefined
        ? fail(given.text('msg') || `the mandatory variable ${value.name} is not defined`)
        : value,
    { takesUndefined: true },
  ),
  pow: define('exponent', (value, given) => float(toNumber(value) ** given.number('exponent', 1))),
  root: define('base', (value, given) => float(toNumber(value) ** (1 / given.number('base', 2)))),
  round: define('precision method', (value, given) => {
    const [factor, method] = [10 ** given.number('precision', 0), given.text('method', 'common')]
    if (!Object.hasOwn(rounding, method)) fail('round: the method must be common, ceil or floor')
    return float(rounding[method]!(toNumber(value) * factor) / factor)
  }),
  ternary: define('true_val false_val none_val', (value, given) => {
    const ifNull = given.get('none_val', null)
    if (value === null && ifNull !== null) return ifNull
    return given.get(truth(value) ? 'true_val' : 'false_val', null)
  }),
  type_debug: define('', typeName, { takesUndefined: true }),
  undef: define('', (value) => defined(value)),
}
