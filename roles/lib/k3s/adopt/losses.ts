import { endpointOf } from '../../cluster/address.js'
import type { Text } from '../../cluster/types.js'
import { type Installation, registriesMask } from '../../ownership/k3s/read.js'
import { defaultConfigFile, defaultDataDir } from '../../ownership/k3s/script.js'
import type { Effective } from '../../ownership/k3s/settings.js'
import { type SettingChange, settingChanges } from '../installation-changes.js'

export interface Takeover {
  readonly actual: Installation
  /** The settings after the run, excluding the token and the join URL. */
  readonly next: Effective
  readonly hostname: string
  /** The URL that the node will join, or null if it does not join another server. */
  readonly url: Text
  /** The names and addresses of the inventory's servers. */
  readonly servers: readonly string[]
  /** The parsed `registries_config_yaml`. */
  readonly registries: unknown
  readonly files: readonly string[]
}

/** Settings that tsplay generates for each node: the join parameters and the path of the config file. */
export const joinSettings = ['token', 'token-file', 'server', 'cluster-init', 'config']

/** Whether the change would make a server start as a new cluster or as a new member. */
const isIdentity = ({ name, before, after }: SettingChange): boolean =>
  ['data-dir', 'node-name'].includes(name) ||
  (name === 'datastore-endpoint' && (before === undefined || after === undefined))

/** Returns the changes that need confirmation. On a node that tsplay manages, these are only a new node name and changes to a server's identity. */
export function lostSettings({ actual, next, hostname, url, servers }: Takeover): SettingChange[] {
  const withDefaults = ({ settings, environment }: Effective): Effective => ({
    environment,
    settings: {
      'data-dir': defaultDataDir,
      ...settings,
      'node-name': String(settings['node-name'] ?? actual.node ?? hostname).toLowerCase(),
    },
  })
  const changes = settingChanges(withDefaults(actual), withDefaults(next)).filter(
    ({ kind, name }) => kind === 'variable' || !joinSettings.includes(name),
  )
  if (actual.managed) {
    if (actual.role === 'server') return actual.cluster === null ? [] : changes.filter(isIdentity)
    return changes.filter(({ name }) => name === 'node-name' && actual.node !== null)
  }
  // Switching the join URL between servers is harmless, but switching away from a load balancer is a loss.
  const [joined, wanted] = [endpointOf(actual.server), endpointOf(url)]
  const changesServer =
    joined && wanted && !servers.includes(joined.host) && JSON.stringify(joined) !== JSON.stringify(wanted)
  return [
    ...changes.filter((change) => change.loses || isIdentity(change)),
    ...(changesServer
      ? [{ kind: 'setting', name: 'server', before: actual.server, after: url, loses: true } as const]
      : []),
  ]
}

/** Returns the unit lines and files that the run would lose, each with its remedy. */
export function otherLosses({ actual, next, registries, files }: Takeover): string[] {
  if (actual.managed) return []
  const unit = actual.role === 'server' ? 'k3s' : 'k3s-agent'
  const config = next.settings.config ?? defaultConfigFile
  const replacesRegistries =
    actual.registries !== null && registries && registriesMask(registries) !== actual.registries
  return [
    ...actual.unit_lines.map(
      (line) => `the line '${line}' of its unit: move it to /etc/systemd/system/${unit}.service.d/local.conf`,
    ),
    ...(replacesRegistries
      ? ['registries.yaml: make registries_config_yaml equal to it, or remove that variable to keep the file']
      : []),
    ...actual.files
      .filter((name) => !files.includes(name))
      .map((name) => `/etc/rancher/k3s/files/${name}: add it to k3s_files`),
    ...(config === defaultConfigFile
      ? []
      : [`k3s would read ${config} and not the inventory: remove --config or K3S_CONFIG_FILE`]),
  ]
}
