import { contains, isEqual, order } from '../values/compare.js'
import { toRegex } from '../values/regex.js'
import { toText } from '../values/text.js'
import {
  fail,
  isMapping,
  type Mapping,
  numberOf,
  toList,
  toNumber,
  truth,
  typeName,
  Undefined,
} from '../values/values.js'
import { type CallArguments, type Definition, define, defineVolatile, type Run } from './define.js'
import { regexFlags } from './filters/regex.js'
import { filters } from './filters.js'
import { isVersion, versionOrders } from './versions.js'

/** Defines a test on a registered task result. */
const resultTest = (name: string, isTrue: (result: Mapping) => boolean): Definition =>
  define('', (value) =>
    isMapping(value)
      ? isTrue(value)
      : fail(`'is ${name}' needs the result of a task: use the variable that register names`),
  )
const flag = (value: unknown): boolean => value !== undefined && truth(value)
const results = (result: Mapping): readonly Mapping[] =>
  Array.isArray(result.results) ? result.results.filter(isMapping) : []

const comparisonTest = (isTrue: (order: number) => boolean): Definition =>
  define('other', (value, given) => isTrue(order(value, given.get('other'))))

const equal = define('other', (value, given) => isEqual(value, given.get('other')))
const unequal = define('other', (value, given) => !isEqual(value, given.get('other')))

const regexTest =
  (isAtStart: boolean): Run =>
  (value, given) =>
    toRegex(given.get('pattern', ''), (isAtStart ? 'y' : '') + regexFlags(given)).test(toText(value))
const search = define('pattern ignorecase multiline', regexTest(false))

const subset = define('other', (value, given) =>
  toList(value).every((item) => contains(toList(given.get('other')), item)),
)
const superset = define('other', (value, given) =>
  toList(given.get('other')).every((item) => contains(toList(value), item)),
)

const changed = resultTest('changed', (result) =>
  'changed' in result ? flag(result.changed) : results(result).some((each) => flag(each.changed)),
)
const failed = resultTest('failed', (result) => flag(result.failed))
const succeeded = resultTest('succeeded', (result) => !flag(result.failed))
const skipped = resultTest('skipped', (result) => {
  if ('skipped' in result || results(result).length === 0) return flag(result.skipped)
  return results(result).every((each) => flag(each.skipped))
})
function versionType(given: CallArguments): string {
  if (given.get('strict', null) !== null && given.flag('version_type'))
    fail('version: give either strict or version_type')
  return given.flag('strict') ? 'strict' : given.choice('version_type', Object.keys(versionOrders))
}

function hasScheme(value: unknown, given: CallArguments): boolean {
  const schemes = given.get('schemes', null)
  return !truth(schemes) || contains(schemes, toText(value).split(':')[0]!.toLowerCase())
}

const version = define('version operator strict version_type', (value, given) =>
  isVersion(value, given.get('version', ''), given.text('operator', 'eq') || 'eq', versionType(given)),
)
const isKind = (kind: string): Definition =>
  defineVolatile('', (value, { host }) => host.controller.kindOf(toText(value)) === kind)
const [directory, file] = [isKind('directory'), isKind('file')]
const link = defineVolatile('', (value, { host }) => host.controller.isLink(toText(value)))
const sameFile = defineVolatile('other', (value, given) => {
  const [one, other] = [toText(value), given.text('other')].map(
    (path) => given.host.controller.inodeOf(path) ?? fail(`same_file: there is no file ${path}`),
  )
  return one!.dev === other!.dev && one!.ino === other!.ino
})
const mount = defineVolatile('', (value, { host: { controller } }) => {
  const [inode, parent] = ['', '/..'].map((end) => controller.inodeOf(toText(value) + end))
  return (
    !!inode &&
    !!parent &&
    !controller.isLink(toText(value)) &&
    (inode.dev !== parent.dev || inode.ino === parent.ino)
  )
})
const absolute = define('', (value) => toText(value).startsWith('/'))
const nan = define('', (value) => Number.isNaN(numberOf(value)))
const sequence = define('', (value) => Array.isArray(value) || typeof value === 'string' || isMapping(value))
const integer = define('', (value) => typeName(value) === 'int')

const table: Readonly<Record<string, Definition>> = {
  ...{ '==': equal, eq: equal, equalto: equal, '!=': unequal, ne: unequal },
  ...{ '>': comparisonTest((found) => found > 0), '>=': comparisonTest((found) => found >= 0) },
  ...{ '<': comparisonTest((found) => found < 0), '<=': comparisonTest((found) => found <= 0) },
  ...{ changed, change: changed, failed, failure: failed, skipped, skip: skipped },
  ...{ succeeded, success: succeeded, successful: succeeded },
  ...{ version, version_compare: version, search, subset, issubset: subset, superset, issuperset: superset },
  ...{ abs: absolute, is_abs: absolute, directory, is_dir: directory, file, is_file: file, nan, isnan: nan },
  ...{ link, is_link: link, mount, is_mount: mount, same_file: sameFile, is_same_file: sameFile },
  ...{ iterable: sequence, sequence, integer },
  all: define('', (value) => toList(value).every(truth)),
  any: define('', (value) => toList(value).some(truth)),
  boolean: define('', (value) => typeof value === 'boolean'),
  callable: define('', (value) => typeof value === 'function'),
  contains: define('other', (value, given) => contains(value, given.get('other'))),
  defined: define('', (value) => !(value instanceof Undefined), { takesUndefined: true }),
  divisibleby: define('num', (value, given) => toNumber(value) % given.number('num', 1) === 0),
  escaped: define('', () => false),
  even: define('', (value) => toNumber(value) % 2 === 0),
  exists: defineVolatile('', (value, { host }) => host.controller.kindOf(toText(value)) !== null),
  false: define('', (value) => value === false),
  falsy: define('convert_bool', (value, given) => !isTruthy(value, given)),
  filter: define('', (value) => filters.has(toText(value))),
  finished: resultTest('finished', (result) => flag(result.finished ?? 1)),
  float: define('', (value) => typeName(value) === 'float'),
  in: define('other', (value, given) => contains(given.get('other'), value)),
  link_exists: defineVolatile(
    '',
    (value, { host: { controller } }) =>
      controller.isLink(toText(value)) || controller.kindOf(toText(value)) !== null,
  ),
  lower: define('', (value) => toText(value) === toText(value).toLowerCase()),
  mapping: define('', isMapping),
  match: define('pattern ignorecase multiline', regexTest(true)),
  none: define('', (value) => value === null),
  number: define('', (value) => numberOf(value) !== undefined),
  odd: define('', (value) => Math.abs(toNumber(value)) % 2 === 1),
  reachable: resultTest('reachable', (result) => !flag(result.unreachable)),
  regex: define('pattern ignorecase multiline match_type', (value, given) => {
    const type = given.choice('match_type', ['search', 'match', 'fullmatch'])
    if (type !== 'fullmatch') return regexTest(type === 'match')(value, given)
    const { source, flags } = toRegex(given.get('pattern', ''), `y${regexFlags(given)}`)
    return new RegExp(`(?:${source})$`, flags).test(toText(value))
  }),
  sameas: define('other', (value, given) => Object.is(value, given.get('other'))),
  started: resultTest('started', (result) => flag(result.started ?? 1)),
  string: define('', (value) => typeof value === 'string'),
  test: define('', (value) => Object.hasOwn(table, toText(value))),
  timedout: resultTest('timedout', (result) => flag(result.timedout)),
  true: define('', (value) => value === true),
  truthy: define('convert_bool', (value, given) => isTruthy(value, given)),
  undefined: define('', (value) => value instanceof Undefined, { takesUndefined: true }),
  unreachable: resultTest('unreachable', (result) => flag(result.unreachable)),
  upper: define('', (value) => toText(value) === toText(value).toUpperCase()),
  uri: define(
    'schemes',
    (value, given) => hasScheme(value, given) && /^[a-z][a-z0-9+.-]*:\S+$/i.test(toText(value)),
  ),
  url: define(
    'schemes',
    (value, given) => hasScheme(value, given) && /^[a-z][a-z0-9+.-]*:\/\/[^/]+/i.test(toText(value)),
  ),
  urn: define('', (value) => /^urn:\S+$/i.test(toText(value))),
  vault_encrypted: define('', (value) => toText(value).startsWith('$ANSIBLE_VAULT;')),
}

function isTruthy(value: unknown, given: CallArguments): boolean {
  const isFalseWord = typeof value === 'string' && /^\s*(?:n|no|off|0|f|false)\s*$/i.test(value)
  return !(given.flag('convert_bool') && isFalseWord) && truth(value)
}

for (const [name, sign] of Object.entries({
  gt: '>',
  greaterthan: '>',
  ge: '>=',
  lt: '<',
  lessthan: '<',
  le: '<=',
}))
  Object.assign(table, { [name]: table[sign] })

export const tests: ReadonlyMap<string, Definition> = new Map(Object.entries(table))
