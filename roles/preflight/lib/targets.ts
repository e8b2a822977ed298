import { type NodePorts, singlePorts } from 'tsplay/roles/kube_cluster/lib/ports.js'

/** A node that a new one connects to. */
export interface Peer {
  readonly address: string
  readonly ports: Pick<NodePorts, 'server' | 'etcd' | 'agent'>
}

/** The ports and peers to probe before a host becomes a node. */
export interface PreflightTargets {
  /** Ports that must be free, as `6443/tcp`. */
  readonly ports: readonly string[]
  /** `ADDRESS/PORT` of other nodes. Nothing may listen there yet. */
  readonly peers: readonly string[]
  readonly kernelModule: string | null
}

/** A new node needs its own ports, and connects to the servers' API; servers also to etcd and to every kubelet. */
export function preflightTargets(own: NodePorts, peers: readonly Peer[]): PreflightTargets {
  return {
    ports: own.listeners.flatMap(({ port }) => singlePorts(port)),
    peers: peers.flatMap(({ address, ports: peer }) => [
      ...(peer.server ? [`${address}/${own.api}`] : []),
      ...(own.etcd && peer.etcd ? [`${address}/2379`, `${address}/2380`] : []),
      ...(own.server && peer.agent ? [`${address}/10250`] : []),
    ]),
    kernelModule: own.agent ? own.kernel_module : null,
  }
}
