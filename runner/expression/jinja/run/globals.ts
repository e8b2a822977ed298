import { entriesOf, mappingOf } from '../../../syntax/key-order.js'
import { UndefinedValueError } from '../../compiled.js'
import { Now } from '../library/dates/now.js'
import { checkOptions } from '../library/define.js'
import { asKey } from '../values/compare.js'
import { toText } from '../values/text.js'
import {
  type Callable,
  fail,
  isMapping,
  Namespace,
  toList,
  toNumber,
  truth,
  Undefined,
  UndefinedError,
  ValueError,
} from '../values/values.js'
import type { Frame } from './frame.js'

const maxRange = 1_000_000

/** The global functions available in every template. */
const functions: Readonly<Record<string, Callable>> = {
  range(positional, named) {
    checkOptions('range', named, [])
    if (positional.length > 3) fail('range takes at most 3 arguments')
    const [start, end, step] =
      positional.length === 1
        ? [0, toNumber(positional[0]), 1]
        : [toNumber(positional[0]), toNumber(positional[1]), toNumber(positional[2] ?? 1)]
    if (step === 0) fail('range: the step must not be 0')
    const length = Math.max(0, Math.ceil((end - start) / step))
    if (length > maxRange) fail(`range: more than ${maxRange} numbers`)
    return Array.from({ length }, (_, index) => start + index * step)
  },
  dict: (positional, named) => mappingOf([...entriesOf(asObject(positional[0])), ...entriesOf(named)]),
  joiner(positional, named) {
    const separator = toText(positional[0] ?? named.sep ?? ', ')
    let calls = 0
    return () => (calls++ === 0 ? '' : separator)
  },
  namespace: (positional, named) =>
    new Namespace(new Map(Object.entries({ ...asObject(positional[0]), ...named }))),
  now: (positional, named) => now(positional, named),
  undef: (positional, named) => new Undefined(toText(positional[0] ?? named.hint ?? 'undef()')),
}

/** Converts a mapping or a list of pairs to an object. */
const asObject = (value: unknown = {}): object =>
  isMapping(value)
    ? value
    : mappingOf(
        toList(value)
          .map(toList)
          .map((pair) =>
            pair.length === 2 ? [asKey(pair[0]), pair[1]] : fail('dict: each item must be a key and a value'),
          ),
      )

/** Implements `now(utc=False, fmt=None)`. */
function now(positional: readonly unknown[], named: Readonly<Record<string, unknown>>): Now | string {
  checkOptions('now', named, ['utc', 'fmt'])
  const time = new Now(truth(positional[0] ?? named.utc ?? false))
  const format = positional[1] ?? named.fmt ?? null
  return truth(format) ? time.format(toText(format)) : time
}

/** Implements `lookup(…)`, `query(…)` and `q(…)`. */
function lookupFunction(frame: Frame, isQuery: boolean): Callable {
  return ([plugin, ...terms], { wantlist = false, errors = 'strict', ...options }) => {
    const name = toText(plugin)
    const lookup = frame.context.lookup?.(name)
    if (!lookup) throw new ValueError(`unknown lookup ${name}`, frame.context.plugins?.()?.remedy(name))
    if (!['strict', 'warn', 'ignore'].includes(toText(errors)))
      fail('lookup: errors must be one of strict, warn, ignore')
    // Check outside of `attempt`, so that an unsupported option cannot turn into an empty result.
    if (lookup.options) checkOptions(`the lookup ${name}`, options, lookup.options)
    const items = attempt(() => lookup.run(terms, options), errors !== 'strict')
    if (!items && errors === 'warn')
      frame.context.warn?.(`the lookup ${name} failed; errors='strict' shows why`)
    if (isQuery || truth(wantlist)) return items ?? []
    if (!items) return null
    if (items.length === 1) return items[0]
    return items.every((item) => typeof item === 'string') ? items.join(',') : items
  }
}

function attempt<T>(run: () => T, ignoresErrors: boolean): T | undefined {
  try {
    return run()
  } catch (error) {
    const isLookupError = [ValueError, UndefinedError, UndefinedValueError].some(
      (kind) => error instanceof kind,
    )
    if (ignoresErrors && isLookupError) return undefined
    throw error
  }
}

/** Returns the global function with this name, or undefined if there is none. */
export function globalOf(frame: Frame, name: string): unknown {
  if (name === 'lookup') return lookupFunction(frame, false)
  if (name === 'query' || name === 'q') return lookupFunction(frame, true)
  if (!Object.hasOwn(functions, name)) return undefined
  frame.context.beforeCall?.('global', name)
  return functions[name]
}

export const globalNames: ReadonlySet<string> = new Set([...Object.keys(functions), 'lookup', 'query', 'q'])
