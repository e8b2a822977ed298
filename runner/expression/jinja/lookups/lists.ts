import { entriesOf, keysOf, mappingOf } from '../../../syntax/key-order.js'
import { attributeOf } from '../library/attribute.js'
import { checkOptions } from '../library/define.js'
import { toText } from '../values/text.js'
import { fail, isMapping, toMapping } from '../values/values.js'
import { flag, type Lookups, lookup } from './define.js'
import { sequenceItems, sequenceOptions } from './sequence.js'

/** Flattens a list by one level, and wraps any other value in a list. */
const flat = (value: unknown): unknown[] => (Array.isArray(value) ? value.flat(1) : [value])
const asList = (value: unknown): unknown[] => (isMapping(value) ? keysOf(value) : [value].flat(1))

/** Returns a mapping without the member at a path. */
function without(value: unknown, [first, ...rest]: readonly string[]): unknown {
  if (!isMapping(value)) return value
  const entries = entriesOf(value).filter(([key]) => key !== first || rest.length > 0)
  return mappingOf(entries.map(([key, inner]) => [key, key === first ? without(inner, rest) : inner]))
}

/** Lookups that only rearrange their terms. */
export const listLookups: Lookups = {
  dict: lookup('', (terms) =>
    terms.flatMap((term) => entriesOf(toMapping(term)).map(([key, value]) => ({ key, value }))),
  ),
  flattened: lookup('', (terms) =>
    terms.flat(Number.POSITIVE_INFINITY).filter((item) => item !== null && item !== 'None'),
  ),
  indexed_items: lookup('', (terms) => flat(terms).map((item, index) => [index, item])),
  items: lookup('', flat),
  list: lookup('', (terms) => terms),
  nested: lookup('', (terms) =>
    terms.reduce<unknown[][]>(
      (rows, list) => rows.flatMap((row) => asList(list).map((item) => flat([...row, item]))),
      [[]],
    ),
  ),
  sequence: lookup(sequenceOptions.join(' '), (terms, options) =>
    (terms.length > 0 ? flat(terms) : [{}]).flatMap((term) => sequenceItems(term, options)),
  ),
  subelements: lookup('', ([list, path, flags = {}, ...rest], _, { keepsSubelements }) => {
    if (path === undefined || rest.length > 0)
      fail('subelements takes a list, a key, and optionally { skip_missing: true }')
    const options = toMapping(flags)
    // Ansible ignores unknown keys if skip_missing is present.
    if (!('skip_missing' in options)) checkOptions('subelements', options, ['skip_missing'])
    return flat(isMapping(list) ? Object.values(list) : list).flatMap((item) => {
      // The result of a skipped loop item has no subelements.
      if (isMapping(item) && item.skipped === true) return []
      const inner = attributeOf(item, path)
      const parent = keepsSubelements ? item : without(item, toText(path).split('.'))
      if (Array.isArray(inner)) return inner.map((element: unknown) => [parent, element])
      return flag(options.skip_missing) ? [] : fail(`an item has no list '${toText(path)}'`)
    })
  }),
  together: lookup('', (terms) => {
    const lists = terms.map(asList)
    const length = Math.max(0, ...lists.map((list) => list.length))
    return Array.from({ length }, (_, index) => flat(lists.map((list) => list[index] ?? null)))
  }),
}
