import type { Settings } from '../../cluster/types.js'
import { isList, longName } from './flags.js'

export type Environment = Readonly<Record<string, string>>

/** The settings of a node after merging its environment, config files and flags. */
export interface Effective {
  readonly settings: Settings
  /** The environment variables that do not map to a setting, such as proxy variables. */
  readonly environment: Environment
}

const envSettingNames = [
  'agent-token',
  'agent-token-file',
  'apiserver-bind-address',
  'apiserver-port',
  'cluster-init',
  'data-dir',
  'datastore-cafile',
  'datastore-certfile',
  'datastore-endpoint',
  'datastore-keyfile',
  'debug',
  'lb-server-port',
  'node-name',
  'resolv-conf',
  'selinux',
  'supervisor-port',
  'system-default-registry',
  'token',
  'token-file',
  'vpn-auth',
  'vpn-auth-file',
]

/** Maps each environment variable that k3s accepts in place of a flag to its setting. */
const settingOfVariable: ReadonlyMap<string, string> = new Map([
  ...envSettingNames.map((name) => [`K3S_${name.toUpperCase().replaceAll('-', '_')}`, name] as const),
  ['K3S_URL', 'server'],
  ['K3S_CONFIG_FILE', 'config'],
  ['K3S_KUBECONFIG_OUTPUT', 'write-kubeconfig'],
  ['K3S_KUBECONFIG_MODE', 'write-kubeconfig-mode'],
  ['K3S_KUBECONFIG_GROUP', 'write-kubeconfig-group'],
])

export const listOf = (value: unknown): unknown[] => [value ?? []].flat()

/** Merges config.yaml and its drop-ins in order: a key replaces the earlier value, and `key+` appends to it. */
function mergeFiles(files: readonly Settings[]): Settings {
  const merged = new Map<string, unknown>()
  for (const [key, value] of files.flatMap((file) => Object.entries(file))) {
    const name = longName(key.replace(/\+$/, ''))
    merged.set(
      name,
      key.endsWith('+') && merged.has(name) ? [...listOf(merged.get(name)), ...listOf(value)] : value,
    )
  }
  return Object.fromEntries(merged)
}

/** Merges settings like k3s: flags override files, which override the environment. List flags append to the files' lists. */
export function mergeSources(sources: {
  readonly environment: Environment
  readonly files: readonly Settings[]
  readonly flags: Settings
}): Effective {
  const variables = Object.entries(sources.environment)
  const fromVariables = variables
    .filter(([name, value]) => settingOfVariable.has(name) && value !== '')
    .map(([name, value]) => [settingOfVariable.get(name), value === 'true' || (value !== 'false' && value)])
  const fromFiles = mergeFiles(sources.files)
  const fromFlags = Object.entries(sources.flags).map(([name, value]) => [
    name,
    isList(name) ? [...listOf(fromFiles[name]), ...listOf(value)] : value,
  ])
  return {
    settings: { ...Object.fromEntries(fromVariables), ...fromFiles, ...Object.fromEntries(fromFlags) },
    environment: Object.fromEntries(variables.filter(([name]) => !settingOfVariable.has(name))),
  }
}
