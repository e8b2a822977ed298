import { entriesOf, mappingOf } from '../../syntax/key-order.js'
import type { Context } from './run/frame.js'
import { isEqual } from './values/compare.js'
import { toRegex } from './values/regex.js'
import { toText } from './values/text.js'
import { fail, isMapping, type Mapping, toList, truth, ValueError } from './values/values.js'

type Matches = (name: string, pattern: string) => boolean

const patternTypes: Readonly<Record<string, Matches>> = {
  prefix: (name, pattern) => name.startsWith(pattern),
  suffix: (name, pattern) => name.endsWith(pattern),
  regex: (name, pattern) => toRegex(pattern).test(name),
}

/**
 * Implements `community.general.merge_variables`: merges the matching variables, sorted by name, into one list or mapping.
 * With `groups`, reads them from the hosts in those groups. Conflicting values are an error unless `override` allows them.
 */
export function mergeVariables(
  term: unknown,
  { pattern_type = 'regex', initial_value = null, groups, override = 'error' }: Mapping,
  names: () => Iterable<string>,
  context: Context,
): unknown {
  const matches = patternTypes[toText(pattern_type)]
  if (!matches)
    return fail(`merge_variables: pattern_type must be one of ${Object.keys(patternTypes).join(', ')}`)
  if (!['error', 'warn', 'ignore'].includes(toText(override)))
    fail('merge_variables: override must be one of error, warn, ignore')
  const hosts = truth(groups ?? null) ? hostsOf(toList(groups).map(toText), context) : undefined
  const sources = hosts ?? [{ names: names(), read: (name: string) => context.variable(name)?.value }]
  const values = sources.flatMap((source) =>
    [...new Set(source.names)]
      .filter((name) => matches(name, toText(term)))
      .sort()
      .map(source.read),
  )
  const all = initial_value === null ? values : [initial_value, ...values]
  if (all.length === 0) return null
  if (all.every(Array.isArray)) return all.flat(1)
  if (!all.every(isMapping)) return fail('merge_variables: the variables must be all lists or all mappings')
  const mergeAll = (isStrict: boolean): Mapping =>
    all.reduce((merged, value) => merge(merged, value, isStrict), {})
  try {
    return mergeAll(override !== 'ignore')
  } catch (error) {
    if (override !== 'warn' || !(error instanceof ValueError)) throw error
    context.warn?.("merge_variables overrides a value; override='error' shows which")
    return mergeAll(false)
  }
}

interface Source {
  readonly names: Iterable<string>
  readonly read: (name: string) => unknown
}

function hostsOf(groups: readonly string[], context: Context): Source[] {
  const variables = context.variable('hostvars')?.value as Readonly<Record<string, Mapping>>
  const isIn = ({ group_names: groupNames }: Mapping) =>
    groups.includes('all') || toList(groupNames).some((group) => groups.includes(toText(group)))
  return Object.keys(variables)
    .map((host) => variables[host]!)
    .filter(isIn)
    .map((hostVars) => ({ names: Object.keys(hostVars), read: (name) => hostVars[name] }))
}

function merge(ours: Mapping, theirs: Mapping, isStrict: boolean): Mapping {
  const all = new Map(entriesOf(ours))
  for (const [key, value] of entriesOf(theirs)) {
    const old = all.get(key)
    if (isMapping(value)) all.set(key, merge(isMapping(old) ? old : {}, value, isStrict))
    else if (Array.isArray(value) && Array.isArray(old)) all.set(key, [...old, ...value])
    else if (isStrict && all.has(key) && !isEqual(old, value))
      fail(
        `merge_variables: two variables have different values of '${key}': to allow this, add override='ignore'`,
      )
    else all.set(key, value)
  }
  return mappingOf(all)
}
