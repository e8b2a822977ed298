import { z } from 'tsplay'
import { bool, port, text } from 'tsplay/kit'
import type { NodeKind, PortSettings } from './ports.js'

export const networkText = 'What decides which ports k3s uses on the host: the variable `k3s_network`.'

/** The settings that determine the ports of k3s: variable `k3s_network` of role k3s_cluster. */
export const networkArgument = z
  .strictObject({
    api_server: bool.describe('Whether the node runs the API server.'),
    etcd: bool.describe('Whether the node is an etcd member.'),
    agent: bool.describe('Whether the node runs pods.'),
    kube_proxy: bool.default(true).describe('Whether kube-proxy runs.'),
    api_port: port.default(6443).describe('`https-listen-port`'),
    load_balancer_port: port.default(6444).describe('`lb-server-port`'),
    registry_port: port.nullable().default(null).describe('Port of the embedded registry, if it is enabled.'),
    flannel_backend: text.default('vxlan').describe('`flannel-backend`'),
    flannel_conf: z.unknown().optional().describe('The content of the file in `flannel-conf`.'),
    vpn: bool.default(false).describe('Whether `vpn-auth` is set.'),
  })
  .transform((network): { kind: NodeKind; settings: PortSettings } => ({
    kind: { apiServer: network.api_server, etcd: network.etcd, agent: network.agent },
    settings: {
      api: network.api_port,
      loadBalancer: network.load_balancer_port,
      registry: network.registry_port,
      kubeProxy: network.kube_proxy,
      flannel: {
        backend: network.flannel_backend,
        conf: typeof network.flannel_conf === 'string' ? network.flannel_conf : null,
        vpn: network.vpn,
      },
    },
  }))
