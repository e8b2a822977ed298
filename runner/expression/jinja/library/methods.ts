import { amount } from '../../../host-ranges.js'
import { deleteKey, entriesOf, hasKey, keysOf, mappingOf, setKey } from '../../../syntax/key-order.js'
import { asKey, isEqual, keyOf } from '../values/compare.js'
import { toText } from '../values/text.js'
import { type Callable, Float, fail, isMapping, toList, toMapping, truth } from '../values/values.js'
import { checkOptions } from './define.js'
import { formatBraces } from './format.js'
import { capitalize, replaceText, splitAtEnd, splitText, strip, titleCase } from './strings.js'

type Method<Self> = (
  self: Self,
  positional: readonly unknown[],
  named: Readonly<Record<string, unknown>>,
) => unknown

const text = (value: unknown): string => toText(value)
const optionalText = (value: unknown): string | undefined =>
  value === undefined || value === null ? undefined : toText(value)
const numberOrDefault = (value: unknown, fallback: number): number =>
  typeof value === 'number' ? value : value instanceof Float ? value.value : fallback
const toTextList = (parts: unknown): string[] => [parts].flat().map(toText)

/** The Python string methods that templates can call. */
const stringMethods: Readonly<Record<string, Method<string>>> = {
  capitalize: (self) => capitalize(self),
  center: (self, [width, fill]) => {
    const space = Math.max(0, numberOrDefault(width, 0) - self.length)
    return self
      .padStart(self.length + Math.floor(space / 2), optionalText(fill))
      .padEnd(self.length + space, optionalText(fill))
  },
  count: (self, [part]) => self.split(text(part)).length - 1,
  endswith: (self, [parts]) => toTextList(parts).some((part) => self.endsWith(part)),
  find: (self, [part, from]) => self.indexOf(text(part), numberOrDefault(from, 0)),
  format: (self, positional, named) => formatBraces(self, positional, named),
  index: (self, [part]) => requireIndex(self.indexOf(text(part)), part),
  isalnum: (self) => /^[\p{L}\p{N}]+$/u.test(self),
  isalpha: (self) => /^\p{L}+$/u.test(self),
  isdecimal: (self) => /^\p{Nd}+$/u.test(self),
  isdigit: (self) => /^\p{Nd}+$/u.test(self),
  islower: (self) => self !== self.toUpperCase() && self === self.toLowerCase(),
  isnumeric: (self) => /^\p{N}+$/u.test(self),
  isspace: (self) => /^\s+$/.test(self),
  isupper: (self) => self !== self.toLowerCase() && self === self.toUpperCase(),
  join: (self, [items]) => toList(items).map(toText).join(self),
  ljust: (self, [width, fill]) => self.padEnd(numberOrDefault(width, 0), optionalText(fill)),
  lower: (self) => self.toLowerCase(),
  lstrip: (self, [chars]) => strip(self, optionalText(chars), 'start'),
  partition: (self, [part]) => partition(self, text(part), self.indexOf(text(part))),
  removeprefix: (self, [part]) => (self.startsWith(text(part)) ? self.slice(text(part).length) : self),
  removesuffix: (self, [part]) =>
    text(part) !== '' && self.endsWith(text(part)) ? self.slice(0, -text(part).length) : self,
  replace: (self, [from, to, maxCount]) =>
    replaceText(self, text(from), text(to), numberOrDefault(maxCount, -1)),
  rfind: (self, [part]) => self.lastIndexOf(text(part)),
  rjust: (self, [width, fill]) => self.padStart(numberOrDefault(width, 0), optionalText(fill)),
  rpartition: (self, [part]) => {
    const at = self.lastIndexOf(text(part))
    return at < 0 ? ['', '', self] : partition(self, text(part), at)
  },
  rsplit: (self, [by, maxSplit], named) =>
    splitAtEnd(self, optionalText(by ?? named.sep), numberOrDefault(maxSplit ?? named.maxsplit, -1)),
  rstrip: (self, [chars]) => strip(self, optionalText(chars), 'end'),
  split: (self, [by, maxSplit], named) =>
    splitText(self, optionalText(by ?? named.sep), numberOrDefault(maxSplit ?? named.maxsplit, -1)),
  splitlines: (self, [keepsEnds], named) =>
    self === ''
      ? []
      : truth(keepsEnds ?? named.keepends ?? false)
        ? self.split(/(?<=\n|\r(?!\n))/)
        : self.replace(/(?:\r\n|\r|\n)$/, '').split(/\r\n|\r|\n/),
  startswith: (self, [parts]) => toTextList(parts).some((part) => self.startsWith(part)),
  strip: (self, [chars]) => strip(self, optionalText(chars), 'both'),
  swapcase: (self) =>
    [...self].map((char) => (char === char.toLowerCase() ? char.toUpperCase() : char.toLowerCase())).join(''),
  title: (self) => titleCase(self),
  upper: (self) => self.toUpperCase(),
  zfill: (self, [width]) =>
    self.replace(
      /^([-+]?)(.*)$/s,
      (_, sign: string, rest: string) => sign + rest.padStart(numberOrDefault(width, 0) - sign.length, '0'),
    ),
}

const partition = (self: string, part: string, at: number): string[] =>
  at < 0 ? [self, '', ''] : [self.slice(0, at), part, self.slice(at + part.length)]

/** Discards a result: Python's mutating list methods return None. */
const discardResult = (_: unknown): null => null

const requireIndex = (index: number, wanted: unknown): number =>
  index >= 0 ? index : fail(`${toText(wanted)} is not in the list`)

/** Throws if the value is frozen. A template may mutate the collections that it creates, but not variables. */
function requireMutable<T extends object>(value: T): T {
  if (Object.isFrozen(value)) fail('a variable cannot be changed in place: write a + [b], or a | combine(b)')
  return value
}

const listMethods: Readonly<Record<string, Method<unknown[]>>> = {
  append: (self, [item]) => discardResult(requireMutable(self).push(item)),
  copy: (self) => [...self],
  count: (self, [item]) => self.filter((each) => isEqual(each, item)).length,
  extend: (self, [items]) => discardResult(requireMutable(self).push(...toList(items))),
  index: (self, [item]) =>
    requireIndex(
      self.findIndex((each) => isEqual(each, item)),
      item,
    ),
  insert: (self, [at, item]) => discardResult(requireMutable(self).splice(numberOrDefault(at, 0), 0, item)),
  pop: (self, [at]) =>
    requireMutable(self).splice(numberOrDefault(at, -1), 1)[0] ?? fail('pop: the item does not exist'),
  remove: (self, [item]) =>
    discardResult(
      requireMutable(self).splice(
        requireIndex(
          self.findIndex((each) => isEqual(each, item)),
          item,
        ),
        1,
      ),
    ),
  reverse: (self) => discardResult(requireMutable(self).reverse()),
}

const set = (self: object, key: unknown, value: unknown): void =>
  setKey(requireMutable(self), asKey(key), value)

const mappingMethods: Readonly<Record<string, Method<Record<string, unknown>>>> = {
  copy: (self) => mappingOf(entriesOf(self)),
  get: (self, [key, fallback = null]) => (hasKey(self, asKey(key)) ? self[keyOf(key)] : fallback),
  items: (self) => entriesOf(self),
  keys: (self) => keysOf(self),
  pop: (self, [key, fallback]) => {
    const value = hasKey(self, asKey(key)) ? self[keyOf(key)] : fallback
    if (value === undefined) return fail(`there is no key ${toText(key)}`)
    if (hasKey(requireMutable(self), asKey(key))) deleteKey(self, asKey(key))
    return value
  },
  setdefault: (self, [key, fallback = null]) => {
    if (!hasKey(self, asKey(key))) set(self, key, fallback)
    return self[keyOf(key)]
  },
  update: (self, [more], named) => {
    for (const [key, value] of [more === undefined ? {} : toMapping(more), named].flatMap(entriesOf))
      set(self, key, value)
    return null
  },
  values: (self) => entriesOf(self).map(([, value]) => value),
}

/** Method names grouped by their maximum argument count: one, two, three. Other methods, except `format`, accept none. */
const argumentCounts = [
  'append count endswith extend index join lstrip partition remove removeprefix removesuffix rfind rpartition rstrip splitlines startswith strip update zfill',
  'center find get insert ljust pop rjust rsplit setdefault split',
  'replace',
].map((names) => names.split(' '))

const namedArguments: Readonly<Record<string, readonly string[]>> = {
  split: ['sep', 'maxsplit'],
  rsplit: ['sep', 'maxsplit'],
  splitlines: ['keepends'],
}

/** Returns the named method bound to the value, or undefined if there is no such method. */
export function methodOf(self: unknown, name: string): Callable | undefined {
  const table =
    typeof self === 'string'
      ? stringMethods
      : Array.isArray(self)
        ? listMethods
        : isMapping(self)
          ? mappingMethods
          : {}
  const method = Object.hasOwn(table, name) ? (table as Record<string, Method<unknown>>)[name] : undefined
  if (!method) return undefined
  return (positional, named) => {
    const maxArguments = argumentCounts.findIndex((names) => names.includes(name)) + 1
    if (name !== 'format' && positional.length > maxArguments)
      fail(`${name}() takes at most ${amount(maxArguments, 'argument')}`)
    if (name !== 'format' && name !== 'update') checkOptions(`${name}()`, named, namedArguments[name] ?? [])
    return method(self, positional, named)
  }
}
