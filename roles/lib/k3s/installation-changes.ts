import type { Settings } from '../cluster/types.js'
import { isList } from '../ownership/k3s/flags.js'
import type { Installation } from '../ownership/k3s/read.js'
import { isMasked, maskEnvironment, maskSecrets } from '../ownership/k3s/secrets.js'
import { mergeEnvironment } from '../ownership/k3s/service.js'
import { type Effective, type Environment, listOf, mergeSources } from '../ownership/k3s/settings.js'

/** The configuration that tsplay generates from the inventory. */
export interface Written {
  readonly config: Settings
  readonly flags: Settings
  readonly environment: Environment
}

/** Returns the effective settings after a run: the generated configuration merged with the files that tsplay preserves. */
export function settingsAfter(written: Written, kept: Installation['kept'] | undefined): Effective {
  const parts = kept?.environment ?? []
  const replaced = parts.findIndex(({ fate }) => fate === 'replaced')
  const at = replaced < 0 ? parts.length : replaced
  return mergeSources({
    environment: mergeEnvironment([
      ...parts.slice(0, at),
      { values: written.environment },
      ...parts.slice(at),
    ]),
    files: [written.config, ...(kept?.drop_ins ?? []).map(({ settings }) => settings)],
    flags: kept?.flags ?? written.flags,
  })
}

export interface SettingChange {
  readonly kind: 'setting' | 'variable'
  readonly name: string
  /** The old value, or undefined if unset. Secrets are masked; use `showValue` to print it. */
  readonly before: unknown
  readonly after: unknown
  /** Whether the old value is lost. False for a new setting and for a list that only grows. */
  readonly loses: boolean
}

/** Normalizes a value for comparison the way k3s reads it: `a,b` equals `[a, b]`, and mode 644 equals "0644". */
function itemsOf(name: string, value: unknown): string[] {
  const items = listOf(value).map(String)
  if (/^no_proxy$|_no_proxy$/i.test(name) || (isList(name) && !name.endsWith('-arg')))
    return items.flatMap((item) => item.split(',').map((part) => part.trim())).filter(Boolean)
  if (name === 'write-kubeconfig-mode') return items.map((item) => item.replace(/^0+/, ''))
  return items.map((item) => (name === 'data-dir' ? item.replace(/(?<=.)\/+$/, '') : item)).filter(Boolean)
}

/** Deduplicates component arguments by name, keeping the last value. */
const lastOfEach = (args: readonly string[]): string[] => [
  ...new Map(args.map((arg) => [arg.replace(/^-+/, '').split('=')[0], arg.replace(/^-+/, '')])).values(),
]

function compare(kind: SettingChange['kind'], before: Settings, after: Settings): SettingChange[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((name) => {
    const [old, next] = [before, after]
      .map((values) => itemsOf(name, values[name]))
      .map((items) => (name.endsWith('-arg') ? lastOfEach(items) : items)) as [string[], string[]]
    const loses = old.some((item) => !next.includes(item))
    const differs = loses || next.some((item) => !old.includes(item))
    return differs ? [{ kind, name, before: before[name], after: after[name], loses }] : []
  })
}

/** Returns the settings and environment variables that differ. */
export const settingChanges = (before: Effective, after: Effective): SettingChange[] => [
  ...compare('setting', maskSecrets(before.settings), maskSecrets(after.settings)),
  ...compare('variable', maskEnvironment(before.environment), maskEnvironment(after.environment)),
]

export function showValue(value: unknown): string {
  const items = listOf(value).map((item) => (isMasked(item) ? '***' : String(item)))
  return items.length === 0 ? '(not set)' : items.join(', ')
}
