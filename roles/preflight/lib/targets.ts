import {
  flannelBackend,
  listenersOf,
  type NodeKind,
  type PortSettings,
  singlePorts,
} from 'tsplay/roles/k3s_cluster/lib/ports.js'

/** A node that a new one connects to. */
export interface Peer {
  readonly address: string
  readonly kind: NodeKind
}

/** The ports and peers to probe before k3s is installed. */
export interface PreflightTargets {
  /** Ports that must be free, as `6443/tcp`. */
  readonly ports: readonly string[]
  /** `ADDRESS/PORT` of other nodes. Nothing may listen there yet. */
  readonly peers: readonly string[]
  readonly kernelModule: string | null
}

/** A new node needs its own ports, and connects to the servers' API; servers also to etcd and to every kubelet. */
export function preflightTargets(
  kind: NodeKind,
  settings: PortSettings,
  peers: readonly Peer[],
): PreflightTargets {
  const isServer = (of: NodeKind) => of.apiServer || of.etcd
  return {
    ports: listenersOf(kind, settings).flatMap(({ port }) => singlePorts(port)),
    peers: peers.flatMap(({ address, kind: peer }) => [
      ...(isServer(peer) ? [`${address}/${settings.api}`] : []),
      ...(kind.etcd && peer.etcd ? [`${address}/2379`, `${address}/2380`] : []),
      ...(isServer(kind) && peer.agent ? [`${address}/10250`] : []),
    ]),
    kernelModule: kind.agent ? flannelBackend(settings.flannel).kernelModule : null,
  }
}
