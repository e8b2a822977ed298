import { basename } from 'node:path'
import type { Finding, Setting } from 'tsplay'
import { bool, didYouMean, fromYaml } from 'tsplay/kit'
import type { Settings } from '../cluster/types.js'
import {
  disabledControllers,
  disabledNames,
  disablesFile,
  packagedComponents,
} from '../ownership/k3s/components.js'
import { readFlags } from '../ownership/k3s/flags.js'
import { listOf, mergeSources } from '../ownership/k3s/settings.js'
import { type Cluster, noEffect, refusal } from './cluster.js'

const dataOf = (value: unknown): unknown => {
  try {
    return typeof value === 'string' ? fromYaml(value) : value
  } catch {
    // contentProblem reports it.
    return undefined
  }
}

/** The variables that can disable a component, weakest first, and the settings of k3s that each gives. */
const sources: Readonly<Record<string, (value: unknown) => Settings>> = {
  k3s_disable: (disable) => ({ disable }),
  k3s_helm_controller: (value) => ({ 'disable-helm-controller': bool.safeParse(value).data === false }),
  k3s_kube_proxy: (value) => ({ 'disable-kube-proxy': bool.safeParse(value).data === false }),
  server_config_yaml: (value) =>
    mergeSources({ environment: {}, files: [Object(dataOf(value))], flags: {} }).settings,
  extra_server_args: (value) => readFlags(String(value ?? '')),
}

/** The components that a variable needs. */
const needs: ReadonlyMap<string, readonly string[]> = new Map([
  ['cluster_charts', ['helm-controller']],
  ['k3s_traefik_values', ['traefik', 'helm-controller']],
  ['k3s_servicelb', ['servicelb']],
  ['k3s_servicelb_pool', ['servicelb']],
])

/** Whether a run would fail, or leave out workloads. Other settings merely have no effect without their component. */
const isEssential = (setting: string, component: string, cause: string | undefined): boolean =>
  setting === 'cluster_charts' || (component === 'traefik' && cause !== 'extra_server_args')

const usualMistakes: ReadonlyMap<string, string> = new Map([
  ['local-path', 'local-storage'],
  ['local-path-provisioner', 'local-storage'],
  ['klipper', 'servicelb'],
  ['klipper-lb', 'servicelb'],
])

const givenFor = (server: string, { settingOf, run }: Cluster): { at: Setting; settings: Settings }[] =>
  Object.entries(sources).flatMap(([name, read]) => {
    const at = settingOf(server, name)
    return at && !run.userSets(name) ? { at, settings: read(at.value) } : []
  })

/** Returns the settings of k3s from these variables. The strongest wins, also for lists. */
export const settingsOfK3s = (server: string, cluster: Cluster): Settings =>
  Object.assign({}, ...givenFor(server, cluster).map(({ settings }) => settings))

/** Returns the setting that disables a component of k3s on the first server, if every server disables it. */
export function disabledBy(component: string, cluster: Cluster): Setting | undefined {
  const found = [...cluster.servers].map((server) => {
    const given = givenFor(server, cluster)
    if (packagedComponents.includes(component))
      return given.find(({ settings }) => disabledNames(settings.disable).includes(component))?.at
    const last = given.findLast(({ settings }) => `disable-${component}` in settings)
    return last && disabledControllers(last.settings).includes(component) ? last.at : undefined
  })
  return found.every(Boolean) ? found[0] : undefined
}

function unknownNames(cluster: Cluster): Finding[] {
  const files = listOf(cluster.settingOf(cluster.firstServer!, 'extra_manifests')?.value).map((path) =>
    basename(String(path)),
  )
  const given = [...cluster.servers].flatMap((server) => givenFor(server, cluster))
  return [...new Map(given.map(({ at, settings }) => [at, settings]))].flatMap(([at, { disable }]) =>
    disabledNames(disable)
      .filter((name) => ![...packagedComponents, 'ccm', 'rolebindings'].includes(name))
      .filter((name) => !files.some((file) => file === name || disablesFile(name, file)))
      .map((name) => {
        const guess = usualMistakes.get(name) ?? didYouMean(name, packagedComponents)
        return noEffect(
          at,
          `'${at.name}' disables ${at.isComputed && !guess ? 'a name' : `'${name}'`}, but k3s has no such component`,
          guess ? `did you mean '${guess}'?` : `it has ${packagedComponents.join(', ')}`,
        )
      }),
  )
}

function asksForSomething({ value }: Setting): boolean {
  const data = dataOf(value) ?? false
  return typeof data === 'object' ? Object.keys(data).length > 0 : bool.safeParse(data).data !== false
}

/** Reports unknown components of k3s, and settings for a component that is disabled. */
export function componentFindings(cluster: Cluster): Finding[] {
  if (cluster.distribution !== 'k3s') return []
  const { settings, settingOf, servers, agents, firstServer, run } = cluster
  const reads = (host: string, { name }: Setting): boolean =>
    name.startsWith('k3s_servicelb') ? servers.has(host) || agents.has(host) : host === firstServer
  const conflicts = settings
    .filter((at) => needs.has(at.name) && !run.userSets(at.name) && asksForSomething(at))
    .filter((at) => at.hosts.some((host) => reads(host, at) && settingOf(host, at.name) === at))
    .flatMap((at) =>
      needs.get(at.name)!.flatMap((component) => {
        const cause = disabledBy(component, cluster)
        // A backup or a reset must still run.
        const report =
          cluster.appliesAddons && isEssential(at.name, component, cause?.name) ? refusal : noEffect
        return cause
          ? report(
              at,
              `'${at.name}' needs ${component}, which '${cause.name}' disables`,
              'remove one of them',
            )
          : []
      }),
    )
  return [...unknownNames(cluster), ...conflicts, ...unreadRegistries(cluster)]
}

/** Only the containerd of k3s reads registries.yaml. */
function unreadRegistries({ settings, settingOf, servers, agents }: Cluster): Finding[] {
  const isExternal = (host: string): boolean =>
    ['docker', 'containerd', 'crio'].includes(String(settingOf(host, 'container_runtime')?.value))
  return settings
    .filter((at) => at.name === 'registries_config_yaml' && asksForSomething(at))
    .filter(({ hosts }) => {
      const nodes = hosts.filter((host) => servers.has(host) || agents.has(host))
      return nodes.length > 0 && nodes.every(isExternal)
    })
    .map((at) =>
      noEffect(
        at,
        `'${at.name}' has no effect with another container_runtime than k3s`,
        'configure the registries in that runtime, and delete this setting',
      ),
    )
}
