import { basename } from 'node:path'
import { pure } from 'tsplay'
import { readLine, withNoProxy } from 'tsplay/roles/lib/cluster/no-proxy.js'
import type { Settings } from 'tsplay/roles/lib/cluster/types.js'
import {
  containerdRegistries,
  hostsFiles,
  type RegistrySettings,
} from 'tsplay/roles/lib/kubeadm/registries.js'

/**
 * Renders the runtime's environment file with the proxy variables. Variables prefixed with CONTAINERD_ take precedence.
 * NO_PROXY omits the other nodes: the runtime does not connect to them, and adding a node would restart every runtime.
 */
export const kubeadmRuntimeEnvironment = pure(
  (input: {
    kubeadm_download_environment: Settings
    extra_service_envs?: readonly string[]
    api_endpoint: string
    kubeadm_node_ip: string
    kube_networks: { pods: readonly string[]; services: readonly string[]; domain: string }
  }): string => {
    const { pods, services, domain } = input.kube_networks
    const variables = [
      ...Object.entries(input.kubeadm_download_environment),
      ...(input.extra_service_envs ?? []).flatMap(readLine),
    ]
    const linesOf = (prefix: string) =>
      variables
        .filter(([name]) => new RegExp(`^${prefix}(https?|no)_proxy$`, 'i').test(name))
        .map(([name, value]) => `${name.slice(prefix.length).toUpperCase()}=${value}`)
    const localAddresses = [
      'localhost',
      '127.0.0.1',
      '::1',
      ...input.kubeadm_node_ip.split(','),
      input.api_endpoint,
    ]
    const noProxyEntries = [...new Set([...localAddresses, ...pods, ...services, '.svc', `.${domain}`])]
    const values = new Map(
      withNoProxy([...linesOf(''), ...linesOf('CONTAINERD_')], noProxyEntries).flatMap(readLine),
    )
    if (!values.get('HTTP_PROXY') && !values.get('HTTPS_PROXY')) return ''
    return [...values].map(([name, value]) => `${name}=${JSON.stringify(value)}\n`).join('')
  },
)

export const kubeadmRegistryFiles = pure((settings: RegistrySettings, copied: readonly string[]) =>
  hostsFiles(
    settings,
    copied.map((path) => basename(path)),
  ),
)

export const kubeadmContainerdRegistries = pure(containerdRegistries)
