import { bool } from 'tsplay/kit'

/** The options that accept a risk, and what each lets a run do. */
export const consents: ReadonlyMap<string, string> = new Map([
  ['force', 'pass a failed drain and other safety checks'],
  ['discard_data', 'delete data'],
  ['discard_settings', 'drop the settings of nodes'],
  ['discard_volumes', 'lose volumes'],
  ['prune_nodes', 'remove unlisted nodes'],
])

/** Returns the warning for a variable of the inventory, if it gives consent. An undefined value is not known yet. */
export function consentWarning(name: string, value: unknown): string | undefined {
  if (!consents.has(name) || (value !== undefined && bool.safeParse(value).data !== true)) return undefined
  return `'${name}' in the inventory lets every run ${consents.get(name)}`
}
