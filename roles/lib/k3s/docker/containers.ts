import { cidrHost } from 'tsplay/kit'
import { firstServer, type NodeSpec } from './plan.js'
import type { Settings } from './request.js'

export const clusterLabel = 'tsplay.k3s.cluster'
export const settingsLabel = 'tsplay.k3s.settings'

const isLoopback = (address: string): boolean => /^(?:127\.|localhost$)/.test(address)

/** Returns the `docker` arguments that start a node. Its IP is static, because etcd and flannel need it to survive a restart. */
export function runArguments(cluster: string, subnet: string, settings: Settings, node: NodeSpec): string[] {
  const { address, port, publish, image, servers } = settings
  const isFirst = node.name === firstServer(cluster)
  const api = `${isLoopback(address) ? `${address.replace('localhost', '127.0.0.1')}:` : ''}${port}:6443`
  const dockerArgs = [
    ...['run', '--detach', '--privileged', '--restart=unless-stopped', '--tmpfs=/run', '--tmpfs=/var/run'],
    ...[`--name=${node.name}`, `--hostname=${node.name}`, `--label=${clusterLabel}=${cluster}`],
    `--network=${cluster}`,
    `--ip=${cidrHost(subnet, node.number + (node.role === 'server' ? 1 : 10))}`,
    ...(isFirst ? [api, ...publish].map((each) => `--publish=${each}`) : ['--env=K3S_TOKEN']),
  ]
  const joinArgs = isFirst
    ? servers > 1
      ? ['--cluster-init']
      : []
    : [`--server=https://${firstServer(cluster)}:6443`]
  const roleArgs =
    node.role === 'server' ? [`--tls-san=${address}`, ...settings.server_args] : settings.agent_args
  return [...dockerArgs, ...settings.run_args, image, node.role, ...joinArgs, ...roleArgs]
}
