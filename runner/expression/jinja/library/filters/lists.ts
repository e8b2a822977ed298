import { randomInt } from 'node:crypto'
import { contains, isEqual, order, unique } from '../../values/compare.js'
import { toText } from '../../values/text.js'
import {
  defined,
  fail,
  float,
  isMapping,
  numberOf,
  toList,
  toNumber,
  truth,
  typeName,
  Undefined,
} from '../../values/values.js'
import { attributeOf, attributeReader, memberOf } from '../attribute.js'
import {
  type CallArguments,
  checkOptions,
  type Definition,
  define,
  defineVolatile,
  type Run,
} from '../define.js'
import { PythonRandom } from '../random.js'
import { looseOrder } from '../versions.js'

/** Returns a generator of random integers below a limit. It is deterministic if a seed is given. */
function randomSource(seed: unknown): (limit: number) => number {
  if (seed === null) return (limit) => randomInt(limit)
  const random = new PythonRandom(numberOf(seed) ?? toText(seed))
  return (limit) => random.below(limit)
}

/** Lowercases strings unless the comparison is case-sensitive. */
const foldCase = (value: unknown, isCaseSensitive: boolean): unknown =>
  typeof value === 'string' && !isCaseSensitive ? value.toLowerCase() : value

const createComparator = (given: CallArguments): ((a: unknown, b: unknown) => number) => {
  const attributes = given.get('attribute', null)
  const readers = (typeof attributes === 'string' ? attributes.split(',') : [attributes]).map(attributeReader)
  const isCaseSensitive = given.flag('case_sensitive')
  return (a, b) => {
    for (const read of readers) {
      const found = order(foldCase(read(a), isCaseSensitive), foldCase(read(b), isCaseSensitive))
      if (found !== 0) return found
    }
    return 0
  }
}

const extreme =
  (sign: 1 | -1): Run =>
  (value, given) => {
    const items = toList(value)
    const compare = createComparator(given)
    return items.length === 0
      ? new Undefined('an item of an empty list')
      : items.reduce((best, item) => (compare(item, best) * sign > 0 ? item : best))
  }

const selection =
  (isKept: boolean): Run =>
  (value, { rest: [test, ...args], others, host }) =>
    toList(value).filter(
      (item) => (test === undefined ? truth(item) : host.test(toText(test), item, args, others)) === isKept,
    )

const attributeSelection =
  (isKept: boolean): Run =>
  (value, { rest: [path, test, ...args], others, host }) =>
    toList(value).filter((item) => {
      const found = attributeOf(item, path)
      const isTrue =
        test === undefined
          ? !(found instanceof Undefined) && truth(found)
          : host.test(toText(test), found, args, others)
      return isTrue === isKept
    })

const difference = (value: unknown, excluded: unknown): unknown[] =>
  toList(value).filter((item) => !contains(toList(excluded), item))

const length = define('', (value) => {
  if (value === null || numberOf(value) !== undefined) return fail(`${typeName(value)} has no length`)
  return toList(value).length
})

const flatten = (items: readonly unknown[], levels: number, skipsNull: boolean): unknown[] =>
  items.flatMap((item) => {
    if (skipsNull && (item === null || item === 'None' || item === 'null')) return []
    return Array.isArray(item) && levels > 0 ? flatten(item, levels - 1, skipsNull) : [item]
  })

/** Yields the permutations (if `isOrdered`) or combinations of `size` items. */
function* choices(items: readonly unknown[], size: number, isOrdered: boolean): Generator<unknown[]> {
  if (size === 0) return yield []
  for (const [index, item] of items.entries()) {
    const rest = isOrdered ? items.filter((_, other) => other !== index) : items.slice(index + 1)
    for (const tail of choices(rest, size - 1, isOrdered)) yield [item, ...tail]
  }
}

/** Removes duplicates. Ansible uses Python sets, which list small integers in order and other values in arbitrary order. */
function asSet(items: readonly unknown[]): unknown[] {
  const found = unique(items)
  const isSorted = found.every((item) => Number.isInteger(item) && (item as number) >= 0)
  return isSorted ? (found as number[]).sort((a, b) => a - b) : found
}

const maxItems = 1_000_000

function collectWithinLimit(items: Iterable<unknown[]>): unknown[][] {
  const found: unknown[][] = []
  for (const item of items)
    if (found.push(item) > maxItems) fail(`the result would have more than ${maxItems} items`)
  return found
}

const zipFilter =
  (isLongest: boolean): Run =>
  (value, given) => {
    const lists = [value, ...given.rest].map(toList)
    const fillvalue = given.get('fillvalue', null)
    if (given.flag('strict') && lists.some((list) => list.length !== lists[0]!.length))
      fail('zip: the lists have different lengths')
    const size = Math[isLongest ? 'max' : 'min'](...lists.map((list) => list.length))
    return Array.from({ length: size }, (_, index) =>
      lists.map((list) => (index < list.length ? list[index] : fillvalue)),
    )
  }

export const listFilters: Readonly<Record<string, Definition>> = {
  batch: define('linecount fill_with', (value, given) => {
    const [items, size, fill] = [toList(value), given.number('linecount', 1), given.get('fill_with', null)]
    if (size < 1) fail('batch: the size must be at least 1')
    return Array.from({ length: Math.ceil(items.length / size) }, (_, row) => {
      const part = items.slice(row * size, (row + 1) * size)
      return fill === null ? part : [...part, ...Array.from({ length: size - part.length }, () => fill)]
    })
  }),
  combinations: define('size', (value, given) =>
    collectWithinLimit(choices(toList(value), given.number('size', 2), false)),
  ),
  count: length,
  difference: define('other', (value, given) => asSet(difference(value, given.get('other')))),
  first: define('', (value) =>
    toList(value).length > 0 ? toList(value)[0] : new Undefined('the first item of an empty list'),
  ),
  flatten: define('levels skip_nulls', (value, given) =>
    flatten(
      toList(value),
      toNumber(given.get('levels', null) ?? Number.MAX_SAFE_INTEGER),
      given.flag('skip_nulls', true),
    ),
  ),
  groupby: define('attribute default case_sensitive', (value, given) => {
    const read = attributeReader(given.get('attribute'))
    const groupKey = (item: unknown) => {
      const found = read(item)
      return found instanceof Undefined ? (given.get('default') ?? defined(found)) : found
    }
    const isCaseSensitive = given.flag('case_sensitive')
    const comparisonKey = (item: unknown) => foldCase(groupKey(item), isCaseSensitive)
    const items = [...toList(value)].sort((a, b) => order(comparisonKey(a), comparisonKey(b)))
    return unique(items, comparisonKey).map((first) => [
      groupKey(first),
      items.filter((item) => isEqual(comparisonKey(item), comparisonKey(first))),
    ])
  }),
  intersect: define('other', (value, given) =>
    asSet(toList(value).filter((item) => contains(toList(given.get('other')), item))),
  ),
  join: define('d attribute', (value, given) => {
    const read = attributeReader(given.get('attribute', null))
    return toList(value)
      .map((item) => toText(defined(read(item))))
      .join(given.text('d'))
  }),
  last: define('', (value) =>
    toList(value).length > 0 ? toList(value).at(-1) : new Undefined('the last item of an empty list'),
  ),
  length,
  list: define('', (value) => [...toList(value)]),
  map: define('* **', (value, { rest: [filter, ...args], others: named, host }) => {
    const items = toList(value)
    if (filter !== undefined) return items.map((item) => host.filter(toText(filter), item, args, named))
    if (named.attribute === undefined) return fail('map needs a filter or an attribute')
    checkOptions('map', named, ['attribute', 'default'])
    const read = attributeReader(named.attribute)
    return items.map((item) => {
      const found = read(item)
      return found instanceof Undefined && 'default' in named ? named.default : found
    })
  }),
  max: define('case_sensitive attribute', extreme(1)),
  min: define('case_sensitive attribute', extreme(-1)),
  permutations: define('size', (value, given) =>
    collectWithinLimit(
      choices(toList(value), toNumber(given.get('size', null) ?? toList(value).length), true),
    ),
  ),
  product: define('* repeat', (value, given) => {
    const lists = Array.from({ length: given.number('repeat', 1) }, () =>
      [value, ...given.rest].map(toList),
    ).flat()
    if (lists.reduce((size, list) => size * list.length, 1) > maxItems)
      fail(`the result would have more than ${maxItems} items`)
    return lists.reduce<unknown[][]>(
      (rows, items) => rows.flatMap((row) => items.map((item) => [...row, item])),
      [[]],
    )
  }),
  random: defineVolatile('start step seed', (value, given) => {
    const randomBelow = randomSource(given.get('seed', null))
    const end = numberOf(value)
    if (end === undefined) {
      if (given.flag('start') || given.flag('step')) fail('random: start and step apply only to a number')
      const items = toList(value)
      return items.length > 0 ? items[randomBelow(items.length)] : new Undefined('an item of an empty list')
    }
    const [start, step] = [given.number('start', 0), given.number('step', 1)]
    const count = Math.ceil((end - start) / step)
    return count > 0 ? start + step * randomBelow(count) : fail('random: there is no number in this range')
  }),
  reject: define('* **', selection(false)),
  rejectattr: define('* **', attributeSelection(false)),
  reverse: define('', (value) =>
    typeof value === 'string' ? [...value].reverse().join('') : [...toList(value)].reverse(),
  ),
  select: define('* **', selection(true)),
  selectattr: define('* **', attributeSelection(true)),
  shuffle: defineVolatile('seed', (value, given) => {
    const items = [...toList(value)]
    const randomBelow = randomSource(given.get('seed', null))
    for (let index = items.length - 1; index > 0; index--) {
      const other = randomBelow(index + 1)
      ;[items[index], items[other]] = [items[other], items[index]]
    }
    return items
  }),
  slice: define('slices fill_with', (value, given) => {
    const [items, count, fill] = [toList(value), given.number('slices', 1), given.get('fill_with', null)]
    const [size, remainder] = [Math.floor(items.length / count), items.length % count]
    return Array.from({ length: count }, (_, column) => {
      const from = column * size + Math.min(column, remainder)
      const part = items.slice(from, from + size + (column < remainder ? 1 : 0))
      return fill !== null && column >= remainder ? [...part, fill] : part
    })
  }),
  duplicates: define('', (value) => {
    const items = toList(value)
    return unique(items.filter((item, index) => items.findIndex((other) => isEqual(other, item)) !== index))
  }),
  sort: define('reverse case_sensitive attribute', (value, given) => {
    const compare = createComparator(given)
    const sign = given.flag('reverse') ? -1 : 1
    return [...toList(value)].sort((a, b) => sign * compare(a, b))
  }),
  subelements: define('subelements skip_missing', (value, given) => {
    const path = given.get('subelements')
    if (typeof path !== 'string' && !Array.isArray(path)) fail('subelements needs a key, or a list of keys')
    const options = given.get('skip_missing', false)
    const skipsMissing = truth(isMapping(options) ? (options.skip_missing ?? false) : options)
    return (isMapping(value) ? Object.values(value) : toList(value)).flatMap((item) => {
      const inner = Array.isArray(path) ? path.reduce(memberOf, item) : attributeOf(item, path)
      if (inner instanceof Undefined && skipsMissing) return []
      if (!Array.isArray(defined(inner))) fail(`subelements: ${given.text('subelements')} is not a list`)
      return toList(inner).map((each) => [item, each])
    })
  }),
  sum: define('attribute start', (value, given) => {
    const read = attributeReader(given.get('attribute', null))
    return toList(value).reduce<unknown>(
      (total, item) => {
        const each = read(item)
        if (Array.isArray(each)) return [...(Array.isArray(total) ? total : []), ...each]
        const result = toNumber(total) + toNumber(each)
        return Number.isInteger(toNumber(each)) && Number.isInteger(toNumber(total)) ? result : float(result)
      },
      given.get('start', 0),
    )
  }),
  symmetric_difference: define('other', (value, given) => {
    const other = given.get('other')
    return asSet([...difference(value, other), ...difference(other, value)])
  }),
  union: define('other', (value, given) => asSet([...toList(value), ...toList(given.get('other'))])),
  unique: define('case_sensitive attribute', (value, given) => {
    const read = attributeReader(given.get('attribute', null))
    const isCaseSensitive = given.flag('case_sensitive')
    return unique(toList(value), (item) => foldCase(read(item), isCaseSensitive))
  }),
  version_sort: define('reverse', (value, given) => {
    const sign = given.flag('reverse') ? -1 : 1
    return [...toList(value)].sort((a, b) => sign * looseOrder(toText(a), toText(b)))
  }),
  zip: define('* strict', zipFilter(false)),
  zip_longest: define('* fillvalue', zipFilter(true)),
}
