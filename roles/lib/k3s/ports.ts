import type { Listener, NodePorts, Port } from '../cluster/ports.js'

/** The settings of flannel, k3s's pod network, on a node. */
export interface FlannelSettings {
  /** `flannel-backend`; default vxlan. */
  readonly backend?: string | undefined
  /** The content of the `flannel-conf` file, which overrides `backend`. */
  readonly conf?: string | null | undefined
  /** Whether the node joins a VPN (`vpn-auth`, `vpn-auth-file`), which also overrides `backend`. */
  readonly vpn?: boolean | undefined
}

/** The requirements of a flannel backend. */
interface FlannelBackend {
  /** The ports for pod traffic between nodes. */
  readonly ports: readonly Port[]
  /** The kernel module that the backend needs. */
  readonly kernelModule: string | null
}

const backends: Readonly<Record<string, FlannelBackend>> = {
  vxlan: { ports: ['8472/udp'], kernelModule: 'vxlan' },
  'wireguard-native': { ports: ['51820/udp', '51821/udp'], kernelModule: 'wireguard' },
  'host-gw': { ports: [], kernelModule: null },
  // Without this port, Tailscale sends the traffic through a relay.
  tailscale: { ports: ['41641/udp'], kernelModule: null },
  none: { ports: [], kernelModule: null },
}

/** Tailscale's address ranges. Nodes with `vpn-auth` reach each other at these addresses. */
const tailscaleNetworks: readonly string[] = ['100.64.0.0/10', 'fd7a:115c:a1e0::/48']

/** Returns the k3s name of the active backend, or `other` for a `flannel-conf` type that k3s has no name for. */
export function flannelName({ backend = 'vxlan', conf, vpn }: FlannelSettings): string {
  if (backend === 'none') return 'none'
  const type = readFlannelConf(conf)?.Type
  if (type === undefined) return vpn ? 'tailscale' : backend
  return { vxlan: 'vxlan', 'host-gw': 'host-gw', wireguard: 'wireguard-native' }[type] ?? 'other'
}

/** Returns the requirements of the configured backend. */
export function flannelBackend(settings: FlannelSettings): FlannelBackend {
  const name = flannelName(settings)
  const builtIn = backends[name] ?? { ports: [], kernelModule: null }
  const custom = readFlannelConf(settings.conf)
  if (name === 'vxlan' && custom?.Port) return { ...builtIn, ports: [`${custom.Port}/udp`] }
  if (name !== 'wireguard-native' || custom === undefined) return builtIn
  return { ...builtIn, ports: [`${custom.ListenPort || 51820}/udp`, `${custom.ListenPortV6 || 51821}/udp`] }
}

interface CustomBackend {
  readonly Type: string
  readonly Port?: number
  readonly ListenPort?: number
  readonly ListenPortV6?: number
}

/** Parses the backend from `flannel-conf`. Returns undefined if it is missing or invalid; k3s reports invalid JSON itself. */
function readFlannelConf(conf: string | null | undefined): CustomBackend | undefined {
  try {
    const found = JSON.parse(conf ?? 'null')?.Backend
    return typeof found?.Type === 'string' ? found : undefined
  } catch {
    return undefined
  }
}

/** The components of k3s on a host. */
export interface NodeKind {
  /** Whether the host runs the API server. */
  readonly apiServer: boolean
  /** Whether the host runs etcd. */
  readonly etcd: boolean
  /** Whether the host runs pods. False only for agentless servers. */
  readonly agent: boolean
}

export interface PortSettings {
  /** `https-listen-port` */
  readonly api: number
  /** `lb-server-port`: the port of an agent's local load balancer for the servers. */
  readonly loadBalancer: number
  readonly flannel: FlannelSettings
  /** The port of the embedded registry (`K3S_P2P_PORT`), or null if the registry is disabled. */
  readonly registry: number | null
  readonly kubeProxy: boolean
}

/**
 * Returns the ports that k3s listens on. Preflight checks that they are free, and the firewall opens each to the hosts in `from`.
 * Users open other ports with `firewall_between_nodes`. See https://docs.k3s.io/installation/requirements#networking
 */
export function listenersOf(kind: NodeKind, settings: PortSettings): readonly Listener[] {
  const { api, loadBalancer, registry } = settings
  const server = kind.apiServer || kind.etcd
  const listenersIf = (
    isEnabled: boolean,
    name: string,
    from: Listener['from'],
    ...ports: readonly Port[]
  ): Listener[] => (isEnabled ? ports.map((port) => ({ name, port, from })) : [])
  return [
    // The condition, the name of the firewall rule, the allowed source, and the ports.
    ...listenersIf(kind.etcd, 'etcd', 'servers', '2379-2380/tcp'),
    ...listenersIf(kind.etcd, 'etcd-metrics', 'host', '2381-2382/tcp'),
    // With the embedded registry, agents also listen on the API port to serve images.
    ...listenersIf(registry !== null, 'registry', 'nodes', `${registry ?? 0}/tcp`),
    ...listenersIf(server || registry !== null, 'api', 'nodes', `${api}/tcp`),
    ...listenersIf(kind.apiServer, 'apiserver', 'host', `${api + 1}/tcp`),
    ...listenersIf(!kind.apiServer, 'load-balancer', 'host', `${loadBalancer}/tcp`),
    ...listenersIf(kind.apiServer, 'control-plane', 'host', '10257/tcp', '10259/tcp'),
    ...listenersIf(kind.agent, 'nodes', 'nodes', '10250/tcp', ...flannelBackend(settings.flannel).ports),
    ...listenersIf(kind.agent, 'kubelet-health', 'host', '10248/tcp'),
    ...listenersIf(kind.agent && settings.kubeProxy, 'kube-proxy', 'host', '10249/tcp', '10256/tcp'),
  ]
}

/** Returns a host's k3s ports in the format that the shared roles expect. */
export function nodePorts(kind: NodeKind, settings: PortSettings): NodePorts {
  const { ports, kernelModule } = flannelBackend(settings.flannel)
  return {
    server: kind.apiServer || kind.etcd,
    etcd: kind.etcd,
    agent: kind.agent,
    api: settings.api,
    listeners: [...listenersOf(kind, settings)],
    pod_ports: [...ports],
    kernel_module: kernelModule,
    vpn_networks: settings.flannel.vpn ? [...tailscaleNetworks] : [],
  }
}
