import { pure } from 'tsplay'
import { nodePorts } from 'tsplay/roles/lib/k3s/ports.js'

/** The variable `k3s_network`: the settings that determine the ports of k3s. */
export interface Network {
  readonly api_server: boolean
  readonly etcd: boolean
  readonly agent: boolean
  readonly kube_proxy?: boolean
  readonly api_port?: number
  readonly load_balancer_port?: number
  readonly registry_port?: number | null
  readonly flannel_backend?: string
  /** The content of the file in `flannel-conf`. */
  readonly flannel_conf?: unknown
  readonly vpn?: boolean
}

export const k3sPorts = pure(({ k3s_network: network }: { k3s_network: Network }) =>
  nodePorts(
    { apiServer: network.api_server, etcd: network.etcd, agent: network.agent },
    {
      api: network.api_port ?? 6443,
      loadBalancer: network.load_balancer_port ?? 6444,
      registry: network.registry_port ?? null,
      kubeProxy: network.kube_proxy ?? true,
      flannel: {
        backend: network.flannel_backend,
        conf: typeof network.flannel_conf === 'string' ? network.flannel_conf : null,
        vpn: network.vpn,
      },
    },
  ),
)
