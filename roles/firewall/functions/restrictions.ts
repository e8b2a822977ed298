import { pure } from 'tsplay'
import { bool, commandText, hostList } from 'tsplay/kit'
import type { NodePorts } from 'tsplay/roles/lib/cluster/ports.js'
import { restricts } from 'tsplay/roles/lib/cluster/ports.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { compact, isPublic, isSource } from 'tsplay/roles/lib/host/firewall/blocks.js'
import {
  elementsOf,
  ingressPorts,
  overlayPorts,
  type Subject,
  settingOf,
  subjectsOf,
  withNodes,
} from 'tsplay/roles/lib/host/firewall/restrictions.js'
import { addressesOf, type GivenPeer, readPeer } from 'tsplay/roles/lib/host/firewall/sources.js'
import type { Lists as Listed } from 'tsplay/roles/lib/kubernetes/api/kinds.js'

interface Output {
  readonly stdout?: string
}

type List = string | readonly string[] | null

/** Most plays do not load the defaults of the role. */
interface Lists {
  readonly manage_firewall?: unknown
  readonly firewall_api_from?: List
  readonly firewall_web_from?: List
  readonly firewall_node_ports_from?: List
}

/** Returns the subjects whose list names sources. */
export const kubeListedSubjects = pure((host: Lists, isServer = true): Subject[] =>
  (['api', 'web', 'node_ports'] as const).filter((subject) => {
    const isManaged = bool.safeParse(host.manage_firewall ?? true).data !== false
    return isManaged && restricts(host[`firewall_${subject}_from`]) && (isServer || subject !== 'api')
  }),
)

/** Returns the hosts that the survey has reached, and that restrict their ingress. */
export const kubeRestrictedHosts = pure(
  (hosts: Hosts, hostvars: HostVars<Lists>): Hosts =>
    hosts.filter((host) => 'facts' in hostvars[host]! && kubeListedSubjects(hostvars[host]!).includes('web')),
)

/** Whether one of the addresses is public. The overlay listens on IPv6 only if the cluster has such a network. */
export const kubeHasPublicAddress = pure((addresses: Hosts, networks: Hosts): boolean => {
  const hasIpv6 = networks.some((cidr) => cidr.includes(':'))
  return addresses.some((address) => isPublic(address) && (hasIpv6 || !address.includes(':')))
})

export const kubeOverlayPorts = pure((ports: NodePorts) => overlayPorts(ports))

export const kubeWithOverlay = pure((listed: readonly Subject[], closesOverlay: boolean): Subject[] =>
  closesOverlay ? [...listed, 'overlay'] : [...listed],
)

/** Returns the settings that cannot do without the table. A firewall that tsplay configures also restricts the API. */
export const kubeRequiringSettings = pure(
  (listed: readonly Subject[], hasFirewall: boolean, closesOverlay: boolean): string[] =>
    kubeWithOverlay(listed, closesOverlay)
      .filter((subject) => subject !== 'api' || !hasFirewall)
      .map(settingOf),
)

/** Whether the kernel has loaded the table. */
export const kubeHasTable = pure(({ nftables_tables: tables }: { nftables_tables: Hosts }): boolean =>
  tables.includes('inet tsplay-web'),
)

export const kubeTableSubjects = pure(subjectsOf)

/** Whether the cluster leaves its overlay open: a member is exposed, and no member has closed it. */
export const kubeKeepsOverlayOpen = pure(
  (hosts: Hosts, hostvars: HostVars<{ firewall_overlay?: 'open' | 'closed' | null }>): boolean => {
    const states = hosts.map((host) => hostvars[host]!.firewall_overlay)
    return states.includes('open') && !states.includes('closed')
  },
)

/**
 * Returns every address that a node may send from: also a node with a `node-ip` uses its default route for other networks.
 * @param peers the nodes of the inventory, and the others that stay
 */
export const kubeNodeSources = pure((peers: readonly GivenPeer[], networks: Hosts, others: Hosts = []) => {
  const dualStack = networks.some((cidr) => cidr.includes(':'))
  const addresses = peers
    .map(readPeer)
    .flatMap((peer) => [...addressesOf(peer, dualStack), ...addressesOf({ ...peer, nodeIps: [] }, dualStack)])
  return {
    addresses: compact([...new Set([...addresses, ...others.filter(isSource)])]),
    complete: peers.every(({ facts }) => facts !== null),
  }
})

/** Returns the tables of other hosts that lack one of the addresses, with these added. */
export const kubeAdmittingTables = pure((files: readonly (Output & { item?: unknown })[], addresses: Hosts) =>
  files.flatMap(({ item, stdout }) => {
    const table = withNodes(stdout ?? '', addresses)
    return table === (stdout ?? '') ? [] : { host: String(item), table: `${table.trimEnd()}\n` }
  }),
)

const portsOf: Readonly<Record<Subject, string>> = {
  api: 'the API',
  web: 'ports 80 and 443',
  node_ports: 'the node ports of Services',
  overlay: 'the port of the overlay',
}

/** Describes the ports that the run closes on running nodes. */
export const kubeClosings = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<{ firewall_closes?: readonly Subject[] }>,
    tense: 'will' | 'now',
  ): string[] =>
    (Object.keys(portsOf) as Subject[]).flatMap((subject) => {
      const closing = hosts.filter((host) => hostvars[host]!.firewall_closes?.includes(subject))
      const admitted = subject === 'overlay' ? 'nodes' : `nodes, pods and ${settingOf(subject)}`
      return closing.length > 0
        ? `only ${admitted} ${tense} reach ${portsOf[subject]} on ${hostList(closing)}`
        : []
    }),
)

/** Returns the web ports of the Services that tasks/web-ports.yaml has listed, or null if no server answered. */
export const kubeIngressPorts = pure(({ services }: Listed = {}): string[] | null =>
  services
    ? ingressPorts(services.flatMap(({ spec }) => (spec?.type === 'LoadBalancer' && spec.ports) || []))
    : null,
)

/** Whether to read the ports again, because the run waits for a Service of the ingress, or only for the API. */
export const kubeLacksIngressPorts = pure(
  (services: Listed, awaitsIngress?: boolean, awaitsApi?: boolean): boolean => {
    const ports = kubeIngressPorts(services)
    return awaitsIngress ? !ports?.length : awaitsApi === true && ports === null
  },
)

/** Returns the subjects that the loaded table does not restrict, or not on all ports. */
export const kubeOpenSubjects = pure(
  (wanted: readonly Subject[], table: string, services?: Listed): Subject[] => {
    const closed = elementsOf(table, 'ports')
    // SSH or the API may have 80 or 443.
    const lacksPort = kubeIngressPorts(services)?.some(
      (port) => !/ (80|443)$/.test(port) && !closed.includes(port),
    )
    return wanted.filter(
      (subject) => !subjectsOf(table).includes(subject) || (subject === 'web' && lacksPort),
    )
  },
)

type Firewalls = HostVars<{ firewall_open?: readonly Subject[] }>

const openOn = (subject: Subject, hosts: Hosts, hostvars: Firewalls): Hosts =>
  hosts.filter((host) => hostvars[host]!.firewall_open?.includes(subject))

/** Returns the problems of `status` for the lists that are not enforced. */
export const kubeUnenforcedLists = pure((hosts: Hosts, hostvars: Firewalls): string[] =>
  (Object.keys(portsOf) as Subject[]).flatMap((subject) => {
    const open = openOn(subject, hosts, hostvars)
    return subject === 'overlay' || open.length === 0
      ? []
      : `${settingOf(subject)} is not enforced on ${hostList(open)}: run ${commandText('apply')}`
  }),
)

/** Returns the warning of `status` for an open overlay. A firewall outside the hosts may close it. */
export const kubeFirewallWarnings = pure((hosts: Hosts, hostvars: Firewalls): string[] => {
  const open = openOn('overlay', hosts, hostvars)
  return open.length === 0
    ? []
    : [
        `anybody can send packets into the pod network on ${hostList(open)}: set firewall_close_overlay: true, and run ${commandText('apply')}. If another firewall blocks its port, set it to false`,
      ]
})
