import { type NodePorts, singlePorts } from '../../cluster/ports.js'

/** Another node that a new node connects to. */
export interface Peer {
  readonly address: string
  readonly ports: Pick<NodePorts, 'server' | 'etcd' | 'agent'>
  /** Whether nothing is installed yet, so that its UDP ports are closed and answer with an error. */
  readonly is_new?: boolean | undefined
  /** The TCP ports and ranges, such as `30000-32767`, that it closes to the new node until the run admits that. */
  readonly closed?: readonly string[] | undefined
}

/** The ports and peers to probe before a host becomes a node. */
export interface PreflightTargets {
  /** The ports that must be free, such as `6443/tcp`. */
  readonly ports: readonly string[]
  /** The `ADDRESS/PORT` or `ADDRESS/PORT/udp` targets of other nodes that must be reachable. They need not be listening yet. */
  readonly peers: readonly string[]
  readonly kernelModule: string | null
}

function isInRange(port: number, range: string): boolean {
  const [first = 0, last = first] = range.split('-').map(Number)
  return port >= first && port <= last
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
    peers: peers.flatMap(({ address, ports: peer, is_new: isNew, closed = [] }) => {
      const tcp = [
        ...(peer.server ? [localPorts.api] : []),
        ...(localPorts.etcd && peer.etcd ? [2379, 2380] : []),
        ...(localPorts.server && peer.agent ? [10250] : []),
      ].filter((port) => !closed.some((range) => isInRange(port, range)))
      const udp = isNew && closed.length === 0 && localPorts.agent && peer.agent ? tunnel : []
      return [...tcp, ...udp].map((port) => `${address}/${port}`)
    }),
    kernelModule: localPorts.agent ? localPorts.kernel_module : null,
  }
}
