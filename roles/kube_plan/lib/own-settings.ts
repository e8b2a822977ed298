import { fromYaml, maskFile, maskSecrets, type OutlineChange } from 'tsplay/kit'
import { leafChanges, leavesOf } from './changes.js'

/** A variable of the shipped roles that the user has set. */
export interface OwnSetting {
  readonly name: string
  /** Undefined if it is computed, encrypted or secret, or if it belongs to one host. */
  readonly value: unknown
}

/** The plan has lines of its own for these. */
const described = /^(cluster_(charts|manifests)|extra_manifests|(k3s|kubeadm)_version)$/

/** Any key of these may have a secret. */
const opaque = /(values|files|envs?|environment|patches)$|registr/

const maxLength = 60

function parsed(name: string, value: unknown): unknown {
  try {
    return name.endsWith('_yaml') && typeof value === 'string' ? fromYaml(value) : value
  } catch {
    return undefined
  }
}

/** Describes a setting with a line for each key, and without secrets. */
export function settingLines({ name, value }: OwnSetting): string[] {
  if (described.test(name)) return []
  const leaves = opaque.test(name) ? [] : leavesOf(name, maskSecrets(name, parsed(name, value)))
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
  const hostsOf = new Map<string, string[]>()
  for (const [host, texts] of lines)
    for (const text of texts) if (!hostsOf.get(text)?.push(host)) hostsOf.set(text, [host])
  return [...hostsOf].map(([text, hosts]) => ({ action: 'create', text, hosts }))
}
