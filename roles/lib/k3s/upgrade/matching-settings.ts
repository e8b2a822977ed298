import { type Reason, wrongSetting } from 'tsplay/kit'
import { listOf } from '../../ownership/k3s/settings.js'

/** The configuration of a server: config.yaml and its arguments. */
export type ServerConfig = Readonly<Record<string, unknown>>

/** Settings that must match on all servers, with their defaults. See CriticalControlArgs in k3s's pkg/daemons/config. */
const criticalSettings: Readonly<Record<string, string>> = {
  'agent-token': '',
  'cluster-cidr': '10.42.0.0/16',
  'cluster-dns': '',
  'cluster-domain': 'cluster.local',
  'disable-cloud-controller': 'false',
  'disable-helm-controller': 'false',
  'disable-kube-proxy': 'false',
  'disable-network-policy': 'false',
  'egress-selector-mode': 'agent',
  'embedded-registry': 'false',
  'flannel-backend': 'vxlan',
  'flannel-external-ip': 'false',
  'flannel-ipv6-masq': 'false',
  'secrets-encryption': 'false',
  'secrets-encryption-provider': 'aescbc',
  'service-cidr': '10.43.0.0/16',
  'supervisor-metrics': 'false',
}

export const mustMatch = (name: string): boolean =>
  name === 'disable' || Object.hasOwn(criticalSettings, name)

/** Settings that cannot change after the cluster is created. */
const immutableSettings = ['cluster-cidr', 'service-cidr', 'cluster-domain']

/** A pseudo-setting for whether `disable` includes servicelb, which must also match on all servers. */
const serviceLb = 'servicelb in disable'

const listed = (value: unknown): string[] =>
  listOf(value).flatMap((part) =>
    String(part)
      .split(',')
      .map((each) => each.trim()),
  )

const isServiceLbDisabled = (config: ServerConfig): boolean => listed(config.disable).includes('servicelb')

function settingOf(config: ServerConfig, name: string): string {
  if (name === serviceLb) return String(isServiceLbDisabled(config))
  const value = config[name]
  return value === undefined || value === null ? criticalSettings[name]! : listed(value).join(',')
}

/** Returns the settings that must match on all servers but differ between these two. */
export const differences = (a: ServerConfig, b: ServerConfig): string[] =>
  [...Object.keys(criticalSettings), serviceLb].filter((name) => settingOf(a, name) !== settingOf(b, name))

export interface SettingsCheck {
  readonly name: string
  /** The desired configuration of this server. */
  readonly wanted: ServerConfig
  /** Another server of this run, with its desired configuration. */
  readonly other?: { readonly name: string; readonly wanted: ServerConfig } | undefined
  /**
   * An existing server with its actual configuration. `changes` is true if this run reconfigures it. `failing` is true if
   * its k3s is stuck starting, in which case its configuration may differ from the cluster's.
   */
  readonly running?:
    | {
        readonly name: string
        readonly config: ServerConfig
        readonly changes: boolean
        readonly failing?: boolean
        /** False if another installer configured the server, in which case the inventory may lack its settings. */
        readonly managed?: boolean
      }
    | undefined
}

const placeOf = (key: string) => ({ setting: 'server_config_yaml', path: [key] })

/** Returns the reasons why a server's settings would prevent k3s from starting or break the cluster. */
export function settingsProblems({ name, wanted, other, running }: SettingsCheck): Reason[] {
  const problems: Reason[] = (other === undefined ? [] : differences(wanted, other.wanted)).map((key) =>
    wrongSetting(
      placeOf(key),
      `${name} and ${other!.name} have different values of ${key}, but all servers of a cluster need the same value`,
      'Set it for the group of the servers',
    ),
  )
  if (running === undefined) return problems
  for (const key of differences(wanted, running.config)) {
    if (immutableSettings.includes(key) && !running.failing)
      problems.push(
        wrongSetting(
          placeOf(key),
          `${key} of the cluster is ${settingOf(running.config, key)}, and k3s cannot change it to ${settingOf(wanted, key)} in an existing cluster`,
          { text: 'Set the former value', lines: [`${key}: ${settingOf(running.config, key)}`] },
        ),
      )
    // k3s would rewrite cred/passwd without saving it to the datastore, and then reject that file at its next start.
    else if (key === 'agent-token' && !running.failing)
      problems.push(
        wrongSetting(
          'agent_token',
          `the agent token of ${running.name} is not that of the inventory, and k3s would not start again after a change`,
          'Set agent_token as it was when the cluster was created',
        ),
      )
    else if (!running.changes)
      problems.push(
        wrongSetting(
          placeOf(key),
          `${name} would get another value of ${key} than ${running.name}, but all servers of a cluster need the same value`,
          { text: 'Change it on all servers, without --limit', command: 'cluster' },
        ),
      )
  }
  const enabled = listed(running.config.disable).filter((part) => !listed(wanted.disable).includes(part))
  if (running.managed === false && !running.changes && enabled.length > 0)
    problems.push(
      `${name} would deploy ${enabled.join(', ')}, which ${running.name} disables: add them to disable in server_config_yaml`,
    )
  return problems
}

/** Whether a configuration enables Secrets encryption. */
export const encryptsSecrets = (config: ServerConfig): boolean =>
  settingOf(config, 'secrets-encryption') === 'true'
