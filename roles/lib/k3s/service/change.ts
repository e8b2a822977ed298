import { commandText } from 'tsplay/kit'
import type { Text } from '../../cluster/types.js'
import type { Controller } from '../../node/controllers.js'
import { managers, policyAdvice } from '../../node/manager-policies.js'
import type { Installation } from '../../ownership/k3s/read.js'
import { type Effective, listOf } from '../../ownership/k3s/settings.js'
import type { Change, Setting } from '../../state/request.js'
import { settingChanges, showValue } from '../installation-changes.js'
import { mustMatch } from '../upgrade/matching-settings.js'
import { rollbackProblem } from '../upgrade/rollback.js'
import { affectedControllers } from './controllers.js'

/** The result of the module k3s_service_state. */
interface ServiceState {
  readonly outdated: boolean
  readonly ready: boolean
  readonly running: boolean
  readonly previous_release: Text
}

/** What a host has. */
export interface Found {
  readonly actual: Installation
  readonly service: ServiceState
  /** The release of the running node. */
  readonly release: Text
  /** The files that k3s reads at its start, and that differ from the inventory or that the host roles have changed. */
  readonly files: readonly string[]
  /** Whether the API answers, and lacks the node. */
  readonly unregistered: boolean
  /** Whether the installed server has lost its data or its etcd member. */
  readonly rejoins?: boolean
  /** Whether the real run starts the service before the plan. Only check mode sets it. */
  readonly started?: boolean
  /** What cgroup_driver has postponed: a `restart` of the runtime, or a change that stops the `pods`. */
  readonly runtime: 'restart' | 'pods' | null
}

/** What a host should have. */
export interface Wanted {
  readonly host: string
  readonly release: Text
  /** Null if the run writes no configuration. */
  readonly settings: Effective | null
  /** Whether a new host creates the cluster. */
  readonly creates: boolean
  /** Whether servers join through a load balancer or a virtual address. */
  readonly sharesEndpoint?: boolean
  readonly etcd: boolean
  readonly withoutNetwork: boolean
  /** `flannel-external-ip` of the servers */
  readonly flannelExternalIp?: boolean
  /** Whether an upgrade copies a SQLite database first. */
  readonly saves: boolean
}

export interface Due {
  readonly change: Change
  /** What the service needs. With `start`, it restarts only if it has not loaded its files. */
  readonly start: 'start' | 'restart' | null
  /** The nodes whose external addresses flannel must forget. */
  readonly formerAddresses?: 'all' | 'own'
}

/** Labels and taints are changed through the API. */
const registrationSettings = ['node-label', 'node-taint']
/** Matches the files whose changes are already listed as settings. */
const settingsFilePattern = /\.service$|\.env$|\/init\.d\//

function changedSettings({ actual, files }: Found, { settings: planned }: Wanted): Setting[] {
  const shown = (value: unknown): Text => (listOf(value).length === 0 ? null : showValue(value))
  const settings = (planned ? settingChanges(actual, planned) : [])
    .filter(({ name }) => !registrationSettings.includes(name))
    .map(({ name, before, after }) => ({ name, before: shown(before), after: shown(after) }))
  const isListed = (path: string) =>
    settings.length > 0 && (settingsFilePattern.test(path) || path.endsWith('/config.yaml'))
  return [...settings, ...files.filter((path) => !isListed(path)).map((name) => ({ name }))]
}

/** Names a step that the next run cannot take back. */
function oneWayWarning(
  { actual, files }: Found,
  { host, etcd, settings: planned }: Wanted,
  release: Change['release'],
  settings: readonly Setting[],
): string | undefined {
  if (etcd && actual.datastore === 'sqlite')
    return `${host} moves its data from SQLite to etcd. It cannot go back to SQLite`
  const encryption = settings.some(
    ({ name, after }) => /^secrets-encryption/.test(name) || /encryption-provider-config/.test(after ?? ''),
  )
  const mayHaveKeys =
    /encryption-provider-config/.test(JSON.stringify(planned)) && files.some((path) => /\/files\//.test(path))
  if (actual.role === 'server' && (encryption || mayHaveKeys))
    return 'the previous settings may not read the Secrets that the servers encrypt with the new ones'
  if (!release?.from || !rollbackProblem(actual.role === 'server', release.to, release.from)) return undefined
  return `the servers cannot go back from ${release.to} to ${release.from}, except by a restore`
}

/** Agents read these settings from a server when they start. The routes and rules of the old values stay until a reboot. */
const networkSettings = /^(flannel-(backend|external-ip|ipv6-masq)|disable-(kube-proxy|network-policy))$/

function rebootAdvice(settings: readonly Setting[]): string | undefined {
  const names = settings.map(({ name }) => name).filter((name) => networkSettings.test(name))
  if (names.length === 0) return undefined
  return `a change of ${names.join(', ')} needs a reboot of all nodes: run ${commandText('reboot')} afterwards`
}

function formerAddresses(settings: readonly Setting[], wanted: Wanted): Pick<Due, 'formerAddresses'> {
  const before = (key: string) => settings.find(({ name }) => name === key)?.before
  if (before('flannel-external-ip') === 'true') return { formerAddresses: 'all' }
  return wanted.flannelExternalIp && before('node-external-ip') ? { formerAddresses: 'own' } : {}
}

function managerAdvice(settings: readonly Setting[]): string[] {
  const { before, after } = settings.find(({ name }) => name === 'kubelet-arg') ?? {}
  return managers.flatMap((manager) => {
    const flag = new RegExp(`${manager}-manager-policy=(\\w+)`)
    return policyAdvice(manager, flag.exec(before ?? '')?.[1], flag.exec(after ?? '')?.[1])
  })
}

/** The first name of the certificate is `api_endpoint`. */
const movesEndpoint = ({ name, before, after }: Setting): boolean =>
  name === 'tls-san' && before?.split(', ')[0] !== after?.split(', ')[0]

const kubeconfigAdvice = ({ managed }: Installation, settings: readonly Setting[]): string[] =>
  managed && settings.some(movesEndpoint)
    ? [`the API gets a new address: run ${commandText('kubeconfig')} afterwards`]
    : []

/** Whether a new server needs this setting on the server that it joins. */
const precedesJoins = (setting: Setting, { sharesEndpoint = false }: Wanted): boolean =>
  mustMatch(setting.name) ||
  /-port$|^bind-address$/.test(setting.name) ||
  (sharesEndpoint && movesEndpoint(setting))

/** Decides what k3s needs on a host. */
export function dueOf(found: Found, wanted: Wanted): Due {
  const { actual, service, runtime } = found
  const from = service.previous_release ?? found.release
  const release = wanted.release === null ? undefined : { from, to: wanted.release }
  const base = { host: wanted.host, release, withoutNetwork: wanted.withoutNetwork }
  if (actual.role === null)
    return {
      start: 'start',
      change: { ...base, action: wanted.creates ? 'create' : 'join', note: wanted.release },
    }
  if (found.rejoins) return { start: 'restart', change: { ...base, action: 'join', note: wanted.release } }

  const upgrades = release !== undefined && (from !== release.to || actual.installed !== release.to)
  // A node of another installer has no record of its loaded files. That is no reason for an upgrade to restart it.
  if (wanted.settings === null && !actual.managed && !upgrades)
    return { start: null, change: { ...base, action: 'none' } }

  const isActive = actual.service === 'active' || found.started === true
  const restarts =
    service.outdated ||
    (upgrades && actual.installed !== release.to) ||
    found.files.length > 0 ||
    runtime === 'pods' ||
    (isActive && found.unregistered)
  if (!restarts && (service.running || found.started)) {
    const ofRuntime = {
      action: 'restart',
      stops: 'service',
      keepsKubelet: service.ready,
      note: 'container runtime',
    } as const
    const idle = service.ready
      ? { action: 'none' as const }
      : { action: 'wait' as const, note: 'an interrupted run has started it' }
    return { start: null, change: { ...base, ...(runtime === null ? idle : ofRuntime) } }
  }

  const settings = [
    ...(upgrades ? [{ name: 'release', before: from, after: release.to }] : []),
    ...changedSettings(found, wanted),
  ]
  const warning = oneWayWarning(found, wanted, release, settings)
  const described = {
    ...base,
    settings,
    warning,
    advice:
      [rebootAdvice(settings) ?? [], managerAdvice(settings), kubeconfigAdvice(actual, settings)]
        .flat()
        .join('; ') || undefined,
    ...(actual.role === 'server' &&
      settings.some((each) => precedesJoins(each, wanted)) && { precedesJoins: true }),
  }
  const former = formerAddresses(settings, wanted)
  if (!restarts || !(isActive || actual.service === 'activating'))
    return { ...former, start: 'start', change: { ...described, action: 'start' } }
  const outage =
    runtime === 'pods' ? ({ stops: 'pods', drain: true } as const) : ({ stops: 'service' } as const)
  const note = restartNote(found, wanted, settings.length > 0, upgrades)
  return { ...former, start: 'restart', change: { ...described, ...outage, action: 'restart', note } }
}

function restartNote(
  { actual, unregistered, runtime }: Found,
  wanted: Wanted,
  hasSettings: boolean,
  upgrades: boolean,
): Text {
  if ((upgrades || wanted.etcd) && wanted.saves && actual.datastore === 'sqlite')
    return 'k3s stops while its database is copied'
  if (wanted.settings !== null && !actual.managed) return 'adoption'
  if (runtime === 'pods') return 'container runtime or cgroup driver'
  if (hasSettings) return null
  return unregistered ? 'the cluster has no such node' : 'its files differ from those at its last start'
}

/**
 * Returns the controllers that the change of a server can make crash.
 * @param deleted the paths of the files that leave `k3s_files`
 */
export function controllersOf(
  { actual, service, files }: Found,
  { settings: planned, etcd }: Wanted,
  { start, change }: Due,
  deleted: readonly string[],
): Controller[] {
  if (start === null) return []
  const { settings } = planned ?? actual
  const changed = [...(change.settings ?? []).map(({ name }) => name), ...deleted]
  // If the files differ from those that k3s has loaded, and no file of a host role explains that, any setting may have changed.
  const isEdited = service.outdated && !files.some((path) => /registries|containerd|runtime/.test(path))
  const isOpen = isEdited || ['create', 'join'].includes(change.action) || changed.includes('release')
  return affectedControllers(settings, changed, isOpen, etcd || Boolean(settings['datastore-endpoint']))
}
