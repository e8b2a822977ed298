import { pure } from 'tsplay'
import { bool, commandText } from 'tsplay/kit'
import type { Hosts, HostVars } from 'tsplay/roles/kube_cluster/lib/types.js'
import { elementsOf, ingressPorts } from '../lib/web.js'

interface Output {
  readonly rc?: number
  readonly stdout?: string
}

/** Most plays do not load the defaults of the role. */
interface WebVariables {
  readonly manage_firewall?: unknown
  readonly firewall_web_from?: string | readonly string[] | null
  readonly firewall_web_enforce?: unknown
  readonly firewall_web_loaded?: Output
  readonly firewall_services?: Output
}

/** Whether the ingress of a host is meant to be `open`, or has a list of sources that is `enforced` or `bypassed`. */
export const kubeWebMode = pure((host: WebVariables): 'open' | 'enforced' | 'bypassed' => {
  const from = [host.firewall_web_from || []].flat()
  if (from.includes('any') || bool.safeParse(host.manage_firewall ?? true).data === false) return 'open'
  if (bool.safeParse(host.firewall_web_enforce ?? false).data) return 'enforced'
  return from.length > 0 ? 'bypassed' : 'open'
})

/** Returns the hosts that the survey has reached, and that enforce firewall_web_from. */
export const kubeRestrictedHosts = pure(
  (hosts: Hosts, hostvars: HostVars<WebVariables>): Hosts =>
    hosts.filter((host) => 'facts' in hostvars[host]! && kubeWebMode(hostvars[host]!) === 'enforced'),
)

/** Parses the result of tasks/web-ports.yaml. Null if no server answered. */
export const kubeIngressPorts = pure((services?: Output): string[] | null =>
  services?.rc === 0
    ? ingressPorts(services.stdout!.split('\n').flatMap((line) => JSON.parse(line || '[]')))
    : null,
)

/** Whether to read the ports again, because the run waits for a Service of the ingress, or only for the API. */
export const kubeLacksIngressPorts = pure(
  (services: Output, awaitsIngress?: boolean, awaitsApi?: boolean): boolean => {
    const ports = kubeIngressPorts(services)
    return awaitsIngress ? !ports?.length : awaitsApi === true && ports === null
  },
)

function hasOpenPorts({ firewall_web_loaded: loaded, firewall_services: services }: WebVariables): boolean {
  if (loaded?.stdout === undefined) return false
  const closed = elementsOf(loaded.stdout, 'ports')
  // SSH or the API may have 80 or 443.
  const nodePorts = (kubeIngressPorts(services) ?? []).filter((port) => !/ (80|443)$/.test(port))
  return loaded.stdout === '' || nodePorts.some((port) => !closed.includes(port))
}

/** Warns of hosts whose ingress admits more than firewall_web_from. */
export const kubeWebWarnings = pure((hosts: Hosts, hostvars: HostVars<WebVariables>): string[] => {
  const inMode = (mode: string): Hosts => hosts.filter((host) => kubeWebMode(hostvars[host]!) === mode)
  const outdated = inMode('enforced').filter((host) => hasOpenPorts(hostvars[host]!))
  return [
    inMode('bypassed').length > 0 &&
      'an ingress behind a Service or a host port, such as Traefik, bypasses firewall_web_from: everybody can reach it. To enforce the list, set firewall_web_enforce: true',
    outdated.length > 0 &&
      `ports of the ingress bypass firewall_web_from on ${outdated.join(', ')}: run ${commandText('apply')}`,
  ].filter((warning) => warning !== false)
})
