import { compact, isSource } from './blocks.js'
import type { FirewallRequest } from './open-ports.js'
import { addressesOf, keptSources } from './sources.js'

/** A port of a Service. */
export interface ServicePort {
  readonly port: number
  readonly protocol?: string
  readonly nodePort?: number
}

const webPorts = [80, 443]

/** Returns the web ports among those of LoadBalancer Services, and their node ports, as `tcp . 80`. */
export const ingressPorts = (ports: readonly ServicePort[]): string[] =>
  ports
    .filter(({ port }) => webPorts.includes(port))
    .flatMap(({ port, nodePort, protocol = 'TCP' }) =>
      [port, nodePort ?? []].flat().map((each) => `${protocol.toLowerCase()} . ${each}`),
    )

/** Returns the elements of a set, from the file of the table or from `nft list`. */
export const elementsOf = (table: string, name: string): string[] =>
  new RegExp(`set ${name} \\{[^{}]*\\{([^}]*)`)
    .exec(table)?.[1]
    ?.split(',')
    .map((each) => each.trim()) ?? []

const setOf = (name: string, type: string, elements: readonly string[]): string =>
  `  set ${name} { type ${type}; ${elements.length > 0 ? `elements = { ${[...new Set(elements)].sort().join(', ')} }; ` : ''}}`

const sourceSets = (name: string, sources: readonly string[]): string[] =>
  [4, 6].map((version) =>
    setOf(
      `${name}${version}`,
      `ipv${version}_addr; flags interval; auto-merge`,
      sources.filter((source) => isSource(source) && source.includes(':') === (version === 6)),
    ),
  )

/**
 * Renders the nftables table that enforces `webFrom`. Its priority lies between connection tracking and DNAT.
 * @param ingress the result of `ingressPorts`; null keeps the ports of `previous`, the present file
 */
export function webTable(
  request: Omit<FirewallRequest, 'allowed'>,
  sshPorts: readonly number[],
  ingress: readonly string[] | null,
  previous: string,
): string {
  const { peers, ports: node } = request
  const earlier = [...elementsOf(previous, 'nodes4'), ...elementsOf(previous, 'nodes6')].map((from) => ({
    from,
    ports: ['web'],
  }))
  const dualStack = request.clusterNetworks.some((cidr) => cidr.includes(':'))
  const nodes = [
    ...peers.flatMap((peer) => addressesOf(peer, dualStack)),
    ...keptSources(peers, earlier, 'web', request.gone, []),
  ]
  const spared = [
    ...sshPorts,
    ...(node.server ? [node.api, ...(request.vrrp ? [request.endpointPort] : [])] : []),
  ].map((port) => `tcp . ${port}`)
  const ports = [...webPorts.map((port) => `tcp . ${port}`), ...(ingress ?? elementsOf(previous, 'ports'))]
  return [
    '# Kept by tsplay: firewall_web_enforce.',
    'table inet tsplay-web',
    'delete table inet tsplay-web',
    'table inet tsplay-web {',
    setOf(
      'ports',
      'inet_proto . inet_service',
      ports.filter((port) => !spared.includes(port)),
    ),
    ...sourceSets('nodes', compact(nodes)),
    ...sourceSets('allowed', [
      ...request.webFrom,
      ...request.clusterNetworks,
      ...(request.nodeNetworks ?? []),
      ...node.vpn_networks,
    ]),
    '  chain prerouting {',
    '    type filter hook prerouting priority -150; policy accept;',
    '    ct direction reply accept',
    '    iif lo accept',
    ...['nodes', 'allowed'].flatMap((name) => [
      `    ip saddr @${name}4 accept`,
      `    ip6 saddr @${name}6 accept`,
    ]),
    '    meta l4proto . th dport @ports fib daddr type local drop',
    '  }',
    '}',
    '',
  ].join('\n')
}
