import { formatTime } from '../library/time.js'
import { toText } from '../values/text.js'
import { type Callable, fail, isMapping, Namespace, toNumber, Undefined } from '../values/values.js'
import { shortName } from './call.js'
import type { Frame } from './frame.js'

const maxRange = 1_000_000

/** Functions that every template has. */
const functions: Readonly<Record<string, Callable>> = {
  range(positional) {
    const [start, end, step] =
      positional.length === 1
        ? [0, toNumber(positional[0]), 1]
        : [toNumber(positional[0]), toNumber(positional[1]), toNumber(positional[2] ?? 1)]
    if (step === 0) fail('range: the step must not be 0')
    const length = Math.max(0, Math.ceil((end - start) / step))
    if (length > maxRange) fail(`range: more than ${maxRange} numbers`)
    return Array.from({ length }, (_, index) => start + index * step)
  },
  dict: (positional, named) => ({ ...asObject(positional[0]), ...named }),
  namespace: (positional, named) =>
    new Namespace(new Map(Object.entries({ ...asObject(positional[0]), ...named }))),
  now: (positional, named) => now(positional, named),
  undef: (positional, named) => new Undefined(toText(positional[0] ?? named.hint ?? 'undef()')),
}

const asObject = (value: unknown): object => (isMapping(value) ? value : {})

/** `now(utc=False, fmt='%Y-%m-%d')`; without a format, as Python prints a time. */
function now(positional: readonly unknown[], named: Readonly<Record<string, unknown>>): string {
  const isUtc = (positional[0] ?? named.utc) === true
  const format = toText(positional[1] ?? named.fmt ?? '%Y-%m-%d %H:%M:%S.%f')
  return formatTime(new Date(), format, isUtc)
}

/** `lookup('file', …)`, `query(…)` and `q(…)`. */
function lookupFunction(frame: Frame, isQuery: boolean): Callable {
  return ([plugin, ...terms], { wantlist, ...options }) => {
    const name = toText(plugin)
    const find = frame.context.lookup?.(shortName(name))
    if (!find) return fail(`unknown lookup ${name}`)
    const items = find(terms, options)
    if (isQuery || wantlist === true) return items
    if (items.length === 1) return items[0]
    return items.every((item) => typeof item === 'string') ? items.join(',') : items
  }
}

/** Names that templates have without a variable. */
export function globalOf(frame: Frame, name: string): unknown {
  if (name === 'lookup') return lookupFunction(frame, false)
  if (name === 'query' || name === 'q') return lookupFunction(frame, true)
  if (!Object.hasOwn(functions, name)) return undefined
  frame.context.beforeCall?.('global', name)
  return functions[name]
}

export const globalNames: ReadonlySet<string> = new Set([...Object.keys(functions), 'lookup', 'query', 'q'])
