import { bool } from 'tsplay/kit'

/** The options that accept a risk, and what each lets a run do. */
export const consents: ReadonlyMap<string, string> = new Map([
  ['force', 'pass a failed drain and other safety checks'],
  ['cluster_force_drain', 'pass a failed drain'],
  ['discard_data', 'delete data'],
  ['discard_sources', 'delete those sources with their data'],
  ['rerun_jobs', 'repeat those Jobs'],
  ['discard_settings', 'drop the settings of nodes'],
  ['discard_volumes', 'lose volumes'],
  ['prune_nodes', 'remove unlisted nodes'],
])

/** The consents that take a list of names. */
export const isListConsent = (name: string): boolean => name === 'discard_sources' || name === 'rerun_jobs'

const isGiven = (name: string, value: unknown): boolean =>
  isListConsent(name) ? String(value ?? '') !== '' : bool.safeParse(value).data === true

/** Returns the warning for a variable of the inventory, if it gives consent. An undefined value is not known yet. */
export function consentWarning(name: string, value: unknown): string | undefined {
  if (!consents.has(name) || (value !== undefined && !isGiven(name, value))) return undefined
  return `'${name}' in the inventory lets every run ${consents.get(name)}`
}
