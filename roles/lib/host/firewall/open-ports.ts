import type { NodePorts, Port } from '../../cluster/ports.js'
import { compact } from './blocks.js'
import { type AllowedSource, addressesOf, type FirewallPeer, keptSources } from './sources.js'

export interface FirewallRequest {
  readonly ports: NodePorts
  readonly peers: readonly FirewallPeer[]
  /** Networks in which every host is trusted as a node. */
  readonly nodeNetworks?: readonly string[]
  /** The networks of pods and services. */
  readonly clusterNetworks: readonly string[]
  /** The port of `api_endpoint`. With a virtual address, it differs from the port of the API server. */
  readonly endpointPort: number
  /** Addresses of a load balancer in front of the servers. */
  readonly loadBalancers: readonly string[]
  /** Whether the servers share a virtual address. */
  readonly vrrp?: boolean
  readonly apiFrom: readonly string[]
  readonly nodePortsFrom: readonly string[]
  /** `service-node-port-range` */
  readonly nodePortRange: string
  readonly webFrom: readonly string[]
  /** Additional ports to open between nodes, such as 179/tcp. */
  readonly betweenNodes: readonly string[]
  /** The sources that the current rules of tsplay allow. */
  readonly allowed: readonly AllowedSource[]
  /** Addresses of removed nodes. */
  readonly gone: readonly string[]
}

/** A group of ports and the sources that may connect to them. */
export interface FirewallLine {
  readonly name: string
  readonly ports: readonly string[]
  readonly from: readonly string[]
  /** Whether all other sources are blocked, even if the host has no other filter. */
  readonly exclusive: boolean
}

/** The entry in `FirewallLine.ports` for keepalived's IP protocol, which has no port numbers. */
export const vrrp = 'vrrp'

/** The etcd ports. Only servers may connect to them. */
const etcd = '2379-2380'

/** Builds a host's firewall table: cluster ports are open to the nodes, other ports to the sources in the inventory. */
export function firewallTable(request: FirewallRequest): readonly FirewallLine[] {
  const { ports: node, peers, gone } = request
  const dualStack = request.clusterNetworks.some((cidr) => cidr.includes(':'))
  const api = node.server ? [...request.loadBalancers, ...request.apiFrom] : []
  const nodePort = node.agent ? '10250' : String(node.api)
  const nonNodeSources = [...api, ...node.vpn_networks, ...request.clusterNetworks]
  const kept = keptSources(peers, request.allowed, nodePort, gone, nonNodeSources)
  const addresses = (group: readonly FirewallPeer[]) => group.flatMap((peer) => addressesOf(peer, dualStack))
  const servers = [
    ...addresses(peers.filter((peer) => peer.server)),
    ...keptSources(peers, request.allowed, etcd, gone, nonNodeSources),
    ...node.vpn_networks,
  ]
  const nodes = [
    ...compact([...addresses(peers), ...kept, ...(request.nodeNetworks ?? [])]),
    ...node.vpn_networks,
  ]
  const listeners = node.listeners.filter(({ from }) => from !== 'host')
  const extraPorts: Readonly<Record<string, readonly string[]>> = {
    api: [`${request.endpointPort}/tcp`],
    nodes: request.betweenNodes,
  }
  const listenerLines = [...new Set(listeners.map(({ name }) => name))].map((name): FirewallLine => {
    const matching = listeners.filter((listener) => listener.name === name)
    const from = matching[0]!.from === 'servers' ? servers : [...nodes, ...(name === 'api' ? api : [])]
    const ports = [...new Set<string>([...matching.map(({ port }) => port), ...(extraPorts[name] ?? [])])]
    return { name, ports, from: [...new Set(from.map(withoutFullPrefix))], exclusive: true }
  })
  const open = (
    name: string,
    from: readonly string[],
    ...ports: readonly (Port | typeof vrrp)[]
  ): FirewallLine[] =>
    from.length === 0 ? [] : [{ name, ports, from: from.map(withoutFullPrefix), exclusive: false }]
  const range = request.nodePortRange as `${number}-${number}`
  return [
    ...listenerLines,
    ...open('vrrp', request.vrrp && node.server ? [...new Set(servers)] : [], vrrp),
    ...open('node-ports', request.nodePortsFrom, `${range}/tcp`, `${range}/udp`),
    ...open('web', request.webFrom, '80/tcp', '443/tcp'),
  ]
}

/** Firewalls print a single address without its prefix length. */
const withoutFullPrefix = (source: string): string =>
  source.replace(/^([0-9.]+)\/32$/, '$1').replace(/^(.*:.*)\/128$/, '$1')
