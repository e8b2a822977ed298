import { type NodePorts, singlePorts } from '../../cluster/ports.js'

/** Another node that a new node connects to. */
export interface Peer {
  readonly address: string
  readonly ports: Pick<NodePorts, 'server' | 'etcd' | 'agent'>
  /** Whether nothing is installed yet, so that its UDP ports are closed and answer with an error. */
  readonly is_new?: boolean | undefined
}

/** The ports and peers to probe before a host becomes a node. */
export interface PreflightTargets {
  /** The ports that must be free, such as `6443/tcp`. */
  readonly ports: readonly string[]
  /** The `ADDRESS/PORT` or `ADDRESS/PORT/udp` targets of other nodes that must be reachable. They need not be listening yet. */
  readonly peers: readonly string[]
  readonly kernelModule: string | null
}

/** Returns a new node's ports and peers. Every node connects to the API servers; a server also to etcd and every kubelet. */
export function preflightTargets(localPorts: NodePorts, peers: readonly Peer[]): PreflightTargets {
  // Further ports are those of IPv6, and a VPN has other addresses.
  const tunnel =
    localPorts.vpn_networks.length > 0
      ? []
      : localPorts.pod_ports.filter((port) => port.endsWith('/udp')).slice(0, 1)
  return {
    ports: localPorts.listeners.flatMap(({ port }) => singlePorts(port)),
    peers: peers.flatMap(({ address, ports: peer, is_new: isNew }) => [
      ...(peer.server ? [`${address}/${localPorts.api}`] : []),
      ...(localPorts.etcd && peer.etcd ? [`${address}/2379`, `${address}/2380`] : []),
      ...(localPorts.server && peer.agent ? [`${address}/10250`] : []),
      ...(isNew && localPorts.agent && peer.agent ? tunnel.map((port) => `${address}/${port}`) : []),
    ]),
    kernelModule: localPorts.agent ? localPorts.kernel_module : null,
  }
}
