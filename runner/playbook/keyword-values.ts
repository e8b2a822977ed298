import { booleanOf } from '../expression/booleans.js'
import { type Compiled, EvaluationError, type Scope } from '../expression/compiled.js'
import { withoutFloats } from '../expression/float.js'
import { isMapping } from '../expression/jinja/values/values.js'
import { omit } from '../expression/omit.js'
import { entriesOf } from '../syntax/key-order.js'
import { type Dialect, dialectOf, textIn } from './dialect.js'
import { warnOfMisreading } from './keyword-warnings.js'

const invalid = Symbol('invalid')

export interface KeywordType<T> {
  readonly wanted: string
  /** Converts a value. Undefined means that the keyword is not set. */
  read(value: unknown, dialect: Dialect): T | undefined | typeof invalid
}

const listOf = (value: unknown): readonly unknown[] =>
  [value].flat().filter((each) => each !== null && each !== undefined && each !== omit)

const isScalar = (value: unknown): boolean => !Array.isArray(value) && !isMapping(value)

/** Takes Ansible's words such as `yes`, because `-e` and INI inventories give text. */
const strictFlag: KeywordType<boolean> = {
  wanted: 'true or false',
  read: (value) => booleanOf(withoutFloats(value)) ?? invalid,
}

const flag: KeywordType<boolean> = {
  ...strictFlag,
  read: (value, dialect) =>
    value === null && dialect.readsNullAsOff ? false : strictFlag.read(value, dialect),
}

const count: KeywordType<number> = {
  wanted: 'a number, 0 or more',
  read(value) {
    if (value === null) return undefined
    const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : withoutFloats(value)
    return typeof number === 'number' && number >= 0 ? number : invalid
  },
}

export const defaultRetries = 3

const retries: KeywordType<number> = {
  ...count,
  read: (value, dialect) => count.read(dialect.readsNullAsOff ? value : (value ?? defaultRetries), dialect),
}

const percentage: KeywordType<number> = {
  wanted: 'a number or a percentage',
  read: (value, dialect) =>
    count.read(typeof value === 'string' ? value.replace(/%\s*$/, '') : value, dialect),
}

const anything: KeywordType<unknown> = { wanted: 'a value', read: (value) => withoutFloats(value) }

const sizes: KeywordType<unknown> = {
  wanted: percentage.wanted,
  read: (value, dialect) => withoutFloats(value) ?? (dialect.readsNullAsOff ? undefined : invalid),
}

const label: KeywordType<string> = { wanted: 'text', read: (value, dialect) => textIn(dialect, value) }

const text: KeywordType<string> = {
  wanted: 'text',
  read(value, dialect) {
    if (value === null) return undefined
    return isScalar(value) || !dialect.printsAsPython ? textIn(dialect, value) : invalid
  },
}

const names: KeywordType<string[]> = {
  wanted: 'a name or a list of names',
  read(value, dialect) {
    const items = listOf(value).flatMap(listOf)
    return items.every(isScalar) ? items.map((each) => textIn(dialect, each)) : invalid
  },
}

const variables: KeywordType<Record<string, string>> = {
  wanted: 'a mapping or a list of them',
  read(value, dialect) {
    const mappings = listOf(value)
    if (!mappings.every(isMapping)) return invalid
    const entries = mappings.flatMap((each) => entriesOf(each)).filter(([, inner]) => inner !== omit)
    return Object.fromEntries(entries.map(([name, inner]) => [name, textIn(dialect, inner)]))
  },
}

const types = {
  any_errors_fatal: flag,
  async: count,
  become: flag,
  become_method: text,
  become_user: text,
  // An empty value must not turn `--check` off.
  check_mode: strictFlag,
  connection: text,
  delay: count,
  delegate_facts: flag,
  delegate_to: text,
  diff: flag,
  environment: variables,
  extended: flag,
  extended_allitems: flag,
  force_handlers: flag,
  gather_facts: strictFlag,
  ignore_errors: flag,
  ignore_unreachable: flag,
  label,
  max_fail_percentage: percentage,
  name: label,
  no_log: flag,
  notify: names,
  order: text,
  pause: count,
  poll: count,
  port: anything,
  remote_user: text,
  retries,
  run_once: flag,
  serial: sizes,
  strategy: text,
  tags: names,
  throttle: count,
  timeout: count,
}

export type KeywordName = keyof typeof types
type ValueOf<K extends KeywordName> = (typeof types)[K] extends KeywordType<infer T> ? T : never

/**
 * Evaluates a keyword, and converts it to its type. Returns undefined if it is not set, or `omit`.
 * @throws EvaluationError
 */
export function keywordValue<K extends KeywordName>(
  name: K,
  compiled: Compiled | undefined,
  scope: Scope,
): ValueOf<K> | undefined {
  if (!compiled) return undefined
  const [value, dialect] = [compiled.evaluate(scope), dialectOf(compiled.span)]
  if (dialect.warnsOfAnsibleFaults) warnOfMisreading(name, value, compiled, scope)
  const converted = value === omit ? undefined : types[name].read(value, dialect)
  if (converted !== invalid) return converted as ValueOf<K> | undefined
  throw new EvaluationError(`'${name}' must be ${types[name].wanted}, not ${describe(value)}`, compiled.span)
}

/** Returns what a keyword takes, if it does not take the value of a constant. */
export function wantedInstead(name: KeywordName, { constant, span }: Compiled): string | undefined {
  return constant && types[name].read(constant.value, dialectOf(span)) === invalid
    ? types[name].wanted
    : undefined
}

/** Describes a value for an error message: its JSON if that is short, otherwise its type. */
export function describe(value: unknown): string {
  if (value === omit) return 'omit'
  const json = JSON.stringify(value) ?? String(value)
  if (json.length <= 40) return json
  return Array.isArray(value) ? 'a list' : isMapping(value) ? 'a mapping' : `a ${typeof value}`
}
