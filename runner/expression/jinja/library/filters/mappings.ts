import { entriesOf, mappingOf } from '../../../../syntax/key-order.js'
import { asKey, contains, isEqual, keyOf, order } from '../../values/compare.js'
import { toRegex } from '../../values/regex.js'
import { toText } from '../../values/text.js'
import {
  defined,
  fail,
  isMapping,
  type Mapping,
  toList,
  toMapping,
  Undefined,
  UndefinedError,
} from '../../values/values.js'
import { attributeOf } from '../attribute.js'
import { type Definition, define } from '../define.js'
import { readQuery } from '../jmespath/query.js'

type Merge = (ours: readonly unknown[], theirs: readonly unknown[]) => readonly unknown[]
const without = (items: readonly unknown[], others: readonly unknown[]) =>
  items.filter((item) => !contains(others, item))

/** The `list_merge` strategies for combining two lists under the same key. */
const listMerges: Readonly<Record<string, Merge>> = {
  replace: (_, theirs) => theirs,
  keep: (ours) => ours,
  append: (ours, theirs) => [...ours, ...theirs],
  prepend: (ours, theirs) => [...theirs, ...ours],
  append_rp: (ours, theirs) => [...without(ours, theirs), ...theirs],
  prepend_rp: (ours, theirs) => [...theirs, ...without(ours, theirs)],
}

/** An undefined member counts as a difference, because the merge may replace it. */
function areEqual(ours: Mapping, theirs: Mapping): boolean {
  try {
    return isEqual(ours, theirs)
  } catch (error) {
    if (error instanceof UndefinedError) return false
    throw error
  }
}

function mergeMappings(ours: Mapping, theirs: Mapping, isRecursive: boolean, mergeLists: Merge): Mapping {
  // Ansible does not merge equal mappings: the second one's order counts, and lists are not appended.
  if (areEqual(ours, theirs)) return mappingOf(entriesOf(theirs))
  const all = new Map(entriesOf(ours))
  for (const [key, value] of entriesOf(theirs)) {
    const old = all.get(key)
    if (isRecursive && isMapping(old) && isMapping(value))
      all.set(key, mergeMappings(old, value, isRecursive, mergeLists))
    else if (Array.isArray(old) && Array.isArray(value)) all.set(key, mergeLists(old, value))
    else all.set(key, value)
  }
  return mappingOf(all)
}

const requireAttribute = (value: unknown, key: string): unknown => defined(attributeOf(value, key))

const keyMatchers: Readonly<Record<string, (key: string, target: string) => boolean>> = {
  equal: (key, target) => key === target,
  starts_with: (key, target) => key.startsWith(target),
  ends_with: (key, target) => key.endsWith(target),
  regex: (key, target) => toRegex(target, 'y').test(key),
}

const keyFilter = (isKept: boolean): Definition =>
  define('target matching_parameter', (value, given) => {
    const targets = [given.get('target')].flat().map(toText)
    const matches = keyMatchers[given.choice('matching_parameter', Object.keys(keyMatchers))]!
    const filter = (each: unknown) =>
      mappingOf(
        entriesOf(toMapping(each)).filter(
          ([key]) => targets.some((target) => matches(keyOf(key), target)) === isKept,
        ),
      )
    return Array.isArray(value) ? value.map(filter) : filter(value)
  })

export const mappingFilters: Readonly<Record<string, Definition>> = {
  combine: define('* recursive list_merge', (value, given) => {
    const [isRecursive, merge] = [
      given.flag('recursive'),
      listMerges[given.choice('list_merge', Object.keys(listMerges))]!,
    ]
    return [value, ...given.rest]
      .flat(Number.POSITIVE_INFINITY)
      .reduce<Mapping>(
        (all, each) => (each === null ? all : mergeMappings(all, toMapping(each), isRecursive, merge)),
        {},
      )
  }),
  dict: define('', (value) =>
    mappingOf(toList(value).map((pair) => [asKey(toList(pair)[0]), toList(pair)[1]])),
  ),
  dict2items: define('key_name value_name', (value, given) => {
    const [key, inner] = [given.text('key_name', 'key'), given.text('value_name', 'value')]
    return entriesOf(toMapping(value)).map(([name, each]) => ({ [key]: name, [inner]: each }))
  }),
  dictsort: define('case_sensitive by reverse', (value, given) => {
    const sortIndex = given.choice('by', ['key', 'value']) === 'value' ? 1 : 0
    const sign = given.flag('reverse') ? -1 : 1
    const isCaseSensitive = given.flag('case_sensitive')
    const sortKey = (pair: readonly unknown[]) =>
      typeof pair[sortIndex] === 'string' && !isCaseSensitive
        ? (pair[sortIndex] as string).toLowerCase()
        : pair[sortIndex]
    return entriesOf(toMapping(value)).sort((a, b) => sign * order(sortKey(a), sortKey(b)))
  }),
  extract: define('container morekeys', (value, given) => {
    const moreKeys = given.get('morekeys', null)
    const keys = [value, ...(moreKeys === null ? [] : [moreKeys].flat())]
    return keys.reduce<unknown>((found, key) => {
      if (found instanceof Undefined) return found
      const inner = Array.isArray(found) ? found[Number(key)] : toMapping(found)[keyOf(key)]
      return inner === undefined ? new Undefined(`the member ${toText(key)}`) : inner
    }, given.get('container'))
  }),
  items: define('', (value) => entriesOf(toMapping(value))),
  items2dict: define('key_name value_name', (value, given) => {
    const [key, inner] = [given.text('key_name', 'key'), given.text('value_name', 'value')]
    return mappingOf(
      toList(value).map((item) => [asKey(requireAttribute(item, key)), requireAttribute(item, inner)]),
    )
  }),
  json_query: define('expr', (value, given) => readQuery(given.text('expr'))(value)),
  keep_keys: keyFilter(true),
  rekey_on_member: define('key duplicates', (value, given) => {
    const mayOverwrite = given.choice('duplicates', ['error', 'overwrite']) === 'overwrite'
    const found = new Map<unknown, unknown>()
    for (const item of isMapping(value) ? entriesOf(value).map(([, each]) => each) : toList(value)) {
      const key = asKey(requireAttribute(item, given.text('key')))
      if (found.has(key) && !mayOverwrite) fail(`rekey_on_member: the key ${key} is not unique`)
      found.set(key, item)
    }
    return mappingOf(found)
  }),
  remove_keys: keyFilter(false),
  xmlattr: define('autospace', (value, given) =>
    entriesOf(toMapping(value))
      .filter(([, each]) => each !== null && !(each instanceof Undefined))
      .map(([key, each]) => ` ${key}="${given.host.filter('escape', each, [], {})}"`)
      .join('')
      .slice(given.flag('autospace', true) ? 0 : 1),
  ),
}
