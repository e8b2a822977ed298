import { type Diagnostic, didYouMean, InputError, type Report } from '../errors.js'
import { exitCodes } from '../exit-codes.js'
import { globRegExp } from '../glob.js'
import { isIPv6Address } from './host-key.js'
import { type Inventory, localNames } from './inventory.js'

export interface PatternOptions {
  /** The `--limit` pattern. Only hosts that match both patterns are returned. */
  readonly limit?: string | undefined
  /** Called for each name that is neither a host nor a group. If omitted, such a name is an error. */
  readonly onUnknown?: Report | undefined
}

/**
 * Returns the hosts that match a pattern, in inventory order for each term. As in Ansible, terms are separated by `,` or `:`.
 * Plain terms are combined first, then `&` terms intersect and `!` terms exclude. Without plain terms, it starts from all hosts.
 * An unknown name is an error, but a wildcard without matches is not. An empty pattern matches no hosts.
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
 * Splits a pattern into its terms, keeping brackets and IPv6 addresses intact. As in Ansible, a colon also ends a regular
 * expression, unless the terms are separated by commas.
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
  // `web-1` means one host, and not the whole group `web`.
  const likeGroups = [...inventory.groups.keys()].filter((group) => group !== name.replace(/[-_]?\d+$/, ''))
  const suggestion = didYouMean(name, [...likeGroups, ...inventory.hosts.keys()])
  const groups = [...inventory.groups.keys()].join(', ')
  const hint = suggestion ? `did you mean ${suggestion}?` : `groups: ${groups}`
  return { code: 'pattern', message: `no host or group is called ${name}`, hint }
}

/** Returns a predicate for names. `~` starts a regular expression anchored at the beginning; anything else is a glob. */
function matcher(pattern: string, report: Report): (name: string) => boolean {
  try {
    const regexp = pattern.startsWith('~') ? new RegExp(`^(?:${pattern.slice(1)})`, 's') : globRegExp(pattern)
    return (name) => regexp.test(name)
  } catch {
    report({ code: 'pattern', message: `${pattern} is not a regular expression` })
    return () => false
  }
}
