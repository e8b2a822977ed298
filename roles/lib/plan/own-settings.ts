import { fromYaml, maskFile, maskSecrets, type OutlineChange } from 'tsplay/kit'
import { type Leaf, leafChanges, leavesOf } from './changes.js'

/** A variable of the shipped roles that the user has set. */
export interface OwnSetting {
  readonly name: string
  /** Undefined if it is unknown, encrypted or secret. */
  readonly value: unknown
}

/** The plan has lines of its own for these. */
const described = /^(cluster_(charts|manifests)|extra_manifests|(k3s|kubeadm)_version)$/

/** Any key of these may have a secret. */
const opaque = /(values|files|envs?|environment|patches|command)$|registr/

export const showsValue = (name: string): boolean => !described.test(name) && !opaque.test(name)

const maxLength = 60

/** With more values than this among the hosts, a key would make the plan as long as the inventory. */
const maxValues = 3

const isEmpty = (value: unknown): boolean =>
  typeof value === 'string'
    ? value.trim() === ''
    : typeof value === 'object' && Object.keys(value ?? {}).length === 0

/** Gives each flag of a command line its own key. */
const flagLeaves = (name: string, line: string): Leaf[] =>
  line
    .trim()
    .split(/\s+(?=--)/)
    .map((words) => {
      const [, flag, equals, value] = /^(--[\w-]+)(=?)\s*(.*)$/s.exec(words) ?? []
      return flag ? [`${name} ${flag}`, value || (equals ? "''" : 'true')] : [name, words]
    })

function parsed(name: string, value: unknown): unknown {
  try {
    return name.endsWith('_yaml') && typeof value === 'string' ? fromYaml(value) : value
  } catch {
    return undefined
  }
}

/** Describes a setting with a line for each key, and without secrets. */
export function settingLines({ name, value }: OwnSetting): string[] {
  if (described.test(name) || isEmpty(parsed(name, value))) return []
  const masked = showsValue(name) ? maskSecrets(name, parsed(name, value)) : undefined
  const leaves =
    name.endsWith('_args') && typeof masked === 'string' ? flagLeaves(name, masked) : leavesOf(name, masked)
  if (leaves.length === 0) return [`${name} is set`]
  return leafChanges([], leaves).map(({ name: key, after }) =>
    after && after.length <= maxLength && !after.includes('\n')
      ? `${key}: ${maskFile(after)}`
      : `${key} is set`,
  )
}

/** Gives the same line of several hosts one change. */
export function sharedSettings(
  lines: readonly (readonly [host: string, lines: readonly string[]])[],
): OutlineChange[] {
  const keyOf = (text: string): string => text.split(': ')[0]!
  const counts = new Map<string, number>()
  for (const text of new Set(lines.flatMap(([, texts]) => texts)))
    counts.set(keyOf(text), (counts.get(keyOf(text)) ?? 0) + 1)
  const folded = (text: string): string =>
    counts.get(keyOf(text))! > maxValues ? `${keyOf(text)} differs between the hosts` : text
  const hostsOf = new Map<string, string[]>()
  for (const [host, texts] of lines)
    for (const text of texts.map(folded)) hostsOf.getOrInsert(text, []).push(host)
  return [...hostsOf].map(([text, hosts]) => ({ action: 'create', text, hosts }))
}
