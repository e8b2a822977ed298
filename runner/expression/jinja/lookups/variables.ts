import { globRegExp } from '../../../glob.js'
import { markVolatile } from '../../variable-cache.js'
import { controller } from '../controller.js'
import { mergeVariables } from '../merge-variables.js'
import { toRegex } from '../values/regex.js'
import { toText } from '../values/text.js'
import { fail, type Mapping, toList, toMapping } from '../values/values.js'
import { type Lookups, lookup } from './define.js'

/** Lookups that read variables and the environment. */
export const variableLookups: Lookups = {
  env: lookup('default', (terms, { default: fallback = '' }) =>
    terms.map((name) => controller.environment(toText(name)) ?? fallback),
  ),
  inventory_hostnames: lookup('', (terms, _, { context }) =>
    matchingHosts(terms.flat(1).map(toText).join(':'), toMapping(context.variable('groups')?.value ?? {})),
  ),
  merge_variables: lookup(
    'pattern_type initial_value groups override',
    (terms, options, { scope, context }) => {
      markVolatile()
      return terms.map((term) => mergeVariables(term, options, () => scope.names(), context))
    },
  ),
  varnames: lookup('', (terms, _, { scope }) => {
    markVolatile()
    const names = [...new Set(scope.names())]
    return names.filter((name) => terms.some((pattern) => toRegex(pattern).test(name)))
  }),
  vars: lookup('default', (terms, options, { context }) =>
    terms.map((name) => {
      const found = context.variable(toText(name))
      if (found) return found.value
      return 'default' in options
        ? options.default
        : fail(`lookup: nothing defines the variable ${toText(name)}`)
    }),
  ),
}

/** Matches a host pattern such as `a*:&b:!c` against the `groups` variable. */
function matchingHosts(pattern: string, groups: Mapping): readonly string[] {
  if (/\[-?\d+(?:[:-]\d*)?\](?:$|[:,])/.test(pattern))
    fail(`inventory_hostnames: the index in '${pattern}' is not supported: index the result instead`)
  const hostsIn = (group: string): string[] => toList(groups[group] ?? []).map(toText)
  const matches = (term: string): string[] => {
    if (Object.hasOwn(groups, term)) return hostsIn(term)
    const rule = term.startsWith('~') ? toRegex(`^(?:${term.slice(1)})`) : globRegExp(term)
    const test = (name: string): boolean => rule.test(name)
    return [...Object.keys(groups).filter(test).flatMap(hostsIn), ...hostsIn('all').filter(test)]
  }
  const terms = pattern.split(/[:,]/).map((term) => term.trim())
  const plain = terms.filter((term) => !/^[&!]/.test(term))
  let hosts = [...new Set((plain.length > 0 ? plain : ['all']).flatMap(matches))]
  for (const term of terms.filter((each) => !plain.includes(each))) {
    const members = new Set(matches(term.slice(1)))
    hosts = hosts.filter((host) => members.has(host) === term.startsWith('&'))
  }
  return hosts
}
