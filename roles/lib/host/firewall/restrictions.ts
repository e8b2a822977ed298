import type { NodePorts } from '../../cluster/ports.js'
import { compact, isSource, without } from './blocks.js'
import type { FirewallRequest } from './open-ports.js'
import { rangesWithout } from './ssh.js'

/** What tsplay's own table can restrict: three lists of sources, and the port of the overlay. */
export const subjects = ['api', 'web', 'node_ports', 'overlay'] as const
export type Subject = (typeof subjects)[number]

export const settingOf = (subject: Subject): string =>
  subject === 'overlay' ? 'firewall_close_overlay' : `firewall_${subject}_from`

/** The table that the kernel of a host has loaded. */
export interface TableState {
  readonly subjects: readonly Subject[]
  /** Whether it restricts the API, although no run has confirmed that. */
  readonly is_on_trial: boolean
}

/** A port of a Service. */
export interface ServicePort {
  readonly port: number
  readonly protocol?: string
  readonly nodePort?: number
}

export interface Restrictions {
  readonly cluster: Omit<FirewallRequest, 'allowed'>
  readonly subjects: readonly Subject[]
  /** The addresses of all nodes. If the list is not complete, those of the previous table stay. */
  readonly nodes: { readonly addresses: readonly string[]; readonly complete: boolean }
  readonly sshPorts: readonly number[]
  /** The result of `ingressPorts`; null keeps the ports of the previous table. */
  readonly ingress: readonly string[] | null
  /** The present file of the table. */
  readonly previous: string
}

/** The table has the name of its first use, under which existing hosts have it. */
const noTable = 'table inet tsplay-web\ndelete table inet tsplay-web\n'

const webPorts = [80, 443]

/** Returns the web ports among those of LoadBalancer Services, and their node ports, as `tcp . 80`. */
export const ingressPorts = (ports: readonly ServicePort[]): string[] =>
  ports
    .filter(({ port }) => webPorts.includes(port))
    .flatMap(({ port, nodePort, protocol = 'TCP' }) =>
      [port, nodePort ?? []].flat().map((each) => `${protocol.toLowerCase()} . ${each}`),
    )

/** VXLAN accepts frames from anybody. WireGuard knows its peers, which may be behind a NAT. */
export const overlayPorts = (ports: NodePorts): string[] =>
  ports.agent && ports.kernel_module === 'vxlan' ? ports.pod_ports.map((port) => port.split('/')[0]!) : []

/** With a virtual address, the API also has the port of its proxy. */
export const apiPorts = ({ ports, vrrp, endpointPort }: Restrictions['cluster']): number[] =>
  ports.server ? [...new Set([ports.api, ...(vrrp ? [endpointPort] : [])])] : []

/** Returns the elements of a set, from the file of the table or from `nft list`. */
export const elementsOf = (table: string, name: string): string[] =>
  new RegExp(`set ${name} \\{[^{}]*\\{([^}]*)`)
    .exec(table)?.[1]
    ?.split(',')
    .map((each) => each.trim()) ?? []

const portSets = { api: 'api', web: 'ports', node_ports: 'node_ports', overlay: 'overlay' } as const

/** Returns what a table restricts. */
export const subjectsOf = (table: string): Subject[] =>
  subjects.filter((subject) => table.includes(`set ${portSets[subject]} {`))

const setOf = (name: string, type: string, elements: readonly (string | number)[]): string =>
  `  set ${name} { type ${type}; ${elements.length > 0 ? `elements = { ${[...new Set(elements)].sort().join(', ')} }; ` : ''}}`

const sourceSets = (name: string, sources: readonly string[]): string[] =>
  [4, 6].map((version) =>
    setOf(
      `${name}${version}`,
      `ipv${version}_addr; flags interval; auto-merge`,
      sources.filter((source) => isSource(source) && source.includes(':') === (version === 6)),
    ),
  )

const nodesOf = (table: string): string[] => [...elementsOf(table, 'nodes4'), ...elementsOf(table, 'nodes6')]

/** Adds nodes to the file of a table. */
export function withNodes(table: string, addresses: readonly string[]): string {
  const sets = sourceSets('nodes', compact([...new Set([...nodesOf(table), ...addresses])]))
  return table.replace(/^ {2}set nodes4 .*\n.*/m, sets.join('\n'))
}

/** Returns the sources of each set. */
export function sourcesOf({ cluster, nodes, previous }: Restrictions) {
  const kept = nodes.complete ? [] : nodesOf(previous)
  const known = [...nodes.addresses, ...kept.flatMap((source) => without(source, cluster.gone))]
  return {
    nodes: compact([...new Set(known)]),
    networks: [...(cluster.nodeNetworks ?? []), ...cluster.ports.vpn_networks],
    pods: cluster.clusterNetworks,
    api: [...cluster.apiFrom, ...cluster.loadBalancers],
    web: cluster.webFrom,
    node_ports: cluster.nodePortsFrom,
  }
}

const admit = (set: string, match = ''): string[] => [
  `${match}ip saddr @${set}4 accept`,
  `${match}ip6 saddr @${set}6 accept`,
]

const only = (set: string, match: string): string[] => [...admit(set, `${match} `), `${match} drop`]

const chain = (name: string, priority: number, rules: readonly string[]): string[] => [
  `  chain ${name} {`,
  `    type filter hook prerouting priority ${priority}; policy accept;`,
  ...['ct direction reply accept', 'iif lo accept', ...rules].map((rule) => `    ${rule}`),
  '  }',
]

/**
 * Renders the nftables table. It only drops, so it works beside any firewall. Its main chain lies between connection tracking
 * and DNAT, and so also sees the packets that are forwarded to pods.
 */
export function restrictingTable(request: Restrictions): string {
  const { cluster, sshPorts, ingress, previous } = request
  const sources = sourcesOf(request)
  const ifWanted = (subject: Subject, lines: readonly string[]) =>
    request.subjects.includes(subject) ? lines : []
  const api = apiPorts(cluster)
  const spared = [...sshPorts, ...api]
  const ownWebPorts = webPorts.filter((port) => !spared.includes(port))
  const web = [...webPorts.map((port) => `tcp . ${port}`), ...(ingress ?? elementsOf(previous, 'ports'))]
  const range = rangesWithout(cluster.nodePortRange, cluster.webFrom.includes('any') ? webPorts : [])
  const members = [...admit('nodes'), ...admit('networks')]
  const main = [
    'fib daddr type != local accept',
    ...(sshPorts.length > 0 ? [`tcp dport { ${sshPorts.join(', ')} } accept`] : []),
    ...members,
    // The sender of a UDP packet can claim the address of a pod.
    ...ifWanted('overlay', ['udp dport @overlay drop']),
    ...admit('pods'),
    ...ifWanted('api', only('api', 'tcp dport @api')),
    ...(api.length > 0 ? [`tcp dport { ${api.join(', ')} } accept`] : []),
    ...ifWanted('web', only('web', 'meta l4proto . th dport @ports')),
    ...ifWanted('node_ports', only('node_ports', 'meta l4proto { tcp, udp } th dport @node_ports')),
  ]
  // A Service can also have an address that no interface has, as with MetalLB.
  const translated = `ct status dnat meta l4proto { tcp, udp } ct original proto-dst { ${ownWebPorts.join(', ')} }`
  return [
    '# Kept by tsplay: firewall_api_from, firewall_web_from, firewall_node_ports_from and firewall_close_overlay.',
    `${noTable}table inet tsplay-web {`,
    ...(['nodes', 'networks', 'pods'] as const).flatMap((name) => sourceSets(name, sources[name])),
    ...(['api', 'web', 'node_ports'] as const).flatMap((name) =>
      ifWanted(name, sourceSets(name, sources[name])),
    ),
    ...ifWanted('overlay', [setOf('overlay', 'inet_service', overlayPorts(cluster.ports))]),
    ...ifWanted('api', [setOf('api', 'inet_service', api)]),
    ...ifWanted('web', [
      setOf(
        'ports',
        'inet_proto . inet_service',
        web.filter((port) => !spared.some((each) => port === `tcp . ${each}`)),
      ),
    ]),
    ...ifWanted('node_ports', [setOf('node_ports', 'inet_service; flags interval', range)]),
    ...chain('prerouting', -150, main),
    ...ifWanted(
      'web',
      ownWebPorts.length > 0
        ? chain('translated', -90, [...members, ...admit('pods'), ...admit('web'), `${translated} drop`])
        : [],
    ),
    '}',
    '',
  ].join('\n')
}
