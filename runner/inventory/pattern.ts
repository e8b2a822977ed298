import { type Diagnostic, didYouMean, InputError, type Report } from '../errors.js'
import { exitCodes } from '../exit-codes.js'
import { globRegExp } from '../glob.js'
import { isIPv6Address } from './host-key.js'
import { type Inventory, localNames } from './inventory.js'

export interface PatternOptions {
  /** `--limit`: a second pattern; only hosts that both name are left. */
  readonly limit?: string | undefined
  /** Receives each name of the pattern that is no host and no group. Without it, such a name is an error. */
  readonly onUnknown?: Report | undefined
}

/**
 * The hosts that a pattern names, in the inventory's order for each of its terms (Ansible's rules): terms are joined
 * with `,` or `:`; first all plain ones are united, then `&` keeps, then `!` removes. A name that is no host and no
 * group is an error; a wildcard that matches nothing is not. Only `&` and `!` start from all hosts; a pattern of no terms,
 * such as an expression that gives an empty list, names none.
 * @throws InputError
 */
export function resolvePattern(
  inventory: Inventory,
  pattern: string | readonly string[],
  { limit, onUnknown }: PatternOptions = {},
): string[] {
  const hosts = evaluate(inventory, [pattern].flat().flatMap(splitPattern), onUnknown)
  if (limit === undefined) return hosts
  const limited = new Set(evaluate(inventory, splitPattern(limit)))
  return hosts.filter((host) => limited.has(host))
}

/**
 * Cut a pattern into its terms; brackets and IPv6 addresses stay whole. A colon also ends a regular expression, as in Ansible, unless
 * commas separate the terms.
 */
export function splitPattern(pattern: string): string[] {
  const hasCommas = pattern.includes(',')
  return pattern
    .split(',')
    .map((term) => term.trim())
    .flatMap((term) => {
      const bare = term.replace(/^[&!]/, '')
      const isWhole = isIPv6Address(bare) || (hasCommas && bare.startsWith('~'))
      return isWhole ? [term] : (term.match(/(?:\(\?:|[^\s:[\]]|\[[^\]]*\])+/g) ?? [])
    })
    .filter((term) => term !== '')
}

function evaluate(inventory: Inventory, terms: readonly string[], onUnknown?: Report): string[] {
  if (terms.length === 0) return []
  const plain = terms.filter((term) => !/^[&!]/.test(term))
  const problems: Diagnostic[] = []
  const invalid: Report = (problem) => problems.push(problem)
  const match = (term: string) => matchTerm(inventory, term, { invalid, unknown: onUnknown ?? invalid })
  let hosts = [...new Set((plain.length > 0 ? plain : ['all']).flatMap(match))]
  for (const term of terms.filter((each) => each.startsWith('&'))) {
    const kept = new Set(match(term.slice(1)))
    hosts = hosts.filter((host) => kept.has(host))
  }
  for (const term of terms.filter((each) => each.startsWith('!'))) {
    const removed = new Set(match(term.slice(1)))
    hosts = hosts.filter((host) => !removed.has(host))
  }
  if (problems.length > 0) throw new InputError(problems, exitCodes.noHosts)
  return hosts
}

interface Problems {
  readonly invalid: Report
  readonly unknown: Report
}

function matchTerm(inventory: Inventory, term: string, problems: Problems): readonly string[] {
  if (inventory.hosts.has(term)) return [term]
  const subscript = term.startsWith('~') ? null : /^(.+)\[(?:(-?\d+)|(\d+)[:-](\d*))\]$/.exec(term)
  const name = subscript?.[1] ?? term
  const hosts = [...new Set(matchName(inventory, name, problems))]
  if (!subscript) return hosts
  const [, , index, from, to] = subscript
  if (index !== undefined) return hosts.at(Number(index)) === undefined ? [] : [hosts.at(Number(index))!]
  return hosts.slice(Number(from), to === '' ? undefined : Number(to) + 1)
}

function matchName(inventory: Inventory, name: string, problems: Problems): string[] {
  const test = matcher(name, problems.invalid)
  const groups = [...inventory.groups.keys()].filter(test)
  let found = groups.flatMap((group) => inventory.hostsOf(group))
  if (groups.length === 0 || /^~|[.?*[]/.test(name))
    found = found.concat([...inventory.hosts.keys()].filter(test))
  if (found.length > 0 || groups.length > 0 || /^~|[?*[]/.test(name)) return found
  if (localNames.has(name)) return [name]
  problems.unknown(unknownName(inventory, name))
  return []
}

function unknownName(inventory: Inventory, name: string): Diagnostic {
  const meant = didYouMean(name, [...inventory.groups.keys(), ...inventory.hosts.keys()])
  const groups = [...inventory.groups.keys()].join(', ')
  const hint = meant ? `did you mean ${meant}?` : `groups: ${groups}`
  return { code: 'pattern', message: `no host or group is called ${name}`, hint }
}

/** A test for names: `~` a regular expression from the start on, else shell wildcards. */
function matcher(pattern: string, report: Report): (name: string) => boolean {
  try {
    const regexp = pattern.startsWith('~') ? new RegExp(`^(?:${pattern.slice(1)})`, 's') : globRegExp(pattern)
    return (name) => regexp.test(name)
  } catch {
    report({ code: 'pattern', message: `${pattern} is not a regular expression` })
    return () => false
  }
}
