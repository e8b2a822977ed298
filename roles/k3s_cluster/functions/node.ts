import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import type { KnownNode } from 'tsplay/roles/lib/cluster/cluster-view.js'
import type { Chart, Hosts, HostVars, Settings, Text } from 'tsplay/roles/lib/cluster/types.js'

const runtimeSettings: Readonly<Record<string, object>> = {
  docker: { docker: true },
  containerd: { 'container-runtime-endpoint': 'unix:///run/containerd/containerd.sock' },
  crio: { 'container-runtime-endpoint': 'unix:///var/run/crio/crio.sock' },
}

/** Returns the k3s settings that select the container runtime. */
export const k3sRuntimeConfig = pure(
  ({ container_runtime: runtime }: { container_runtime: string }) => runtimeSettings[runtime] ?? {},
)

/** Merges the runtime's and the user's kubelet arguments. Omits the runtime's arguments if the user sets `cgroup-driver`. */
export const k3sKubeletArgs = pure(
  (input: { k3s_user_kubelet_args: readonly string[]; k3s_runtime_kubelet_args: readonly string[] }) => {
    const userArgs = input.k3s_user_kubelet_args
    const hasDriver = userArgs.some((arg) => arg.startsWith('cgroup-driver='))
    return [...new Set([...(hasDriver ? [] : input.k3s_runtime_kubelet_args), ...userArgs])]
  },
)

/** Returns `node-ip` and `flannel-iface` as chosen by k3s_node_network, unless the user has set them. */
export const k3sNetworkConfig = pure(
  (input: {
    cluster_node_ip: Text
    k3s_settings: Settings
    k3s_node_network?: { node_ip: Text; flannel_iface: Text }
  }) => {
    const { k3s_settings: settings, k3s_node_network: chosen } = input
    const nodeIp = input.cluster_node_ip ?? (settings['node-ip'] === undefined ? chosen?.node_ip : null)
    const flannelIface = settings['flannel-iface'] === undefined ? chosen?.flannel_iface : null
    return {
      ...((nodeIp ?? null) === null ? {} : { 'node-ip': nodeIp }),
      ...((flannelIface ?? null) === null ? {} : { 'flannel-iface': flannelIface }),
    }
  },
)

/**
 * Returns the settings of config.yaml that servers and agents share. The user's settings take precedence.
 * `driver` is the cgroup driver of the kubelet, or null if k3s chooses it.
 */
export const k3sNodeConfig = pure(
  (
    input: Parameters<typeof k3sNetworkConfig>[0] & {
      container_runtime: string
      k3s_user_config: Settings
      driver: Text
    },
  ): Settings => {
    const { k3s_user_config: own, driver } = input
    const kubeletArgs = k3sKubeletArgs({
      k3s_user_kubelet_args: [own['kubelet-arg'] ?? []].flat() as string[],
      k3s_runtime_kubelet_args: driver === null ? [] : [`cgroup-driver=${driver}`],
    })
    const kubelet = kubeletArgs.length === 0 ? {} : { 'kubelet-arg': kubeletArgs }
    return combine(k3sNetworkConfig(input), k3sRuntimeConfig(input), own, kubelet) as Settings
  },
)

/** Whether the network plugin is still to be installed: flannel is off, and no node is Ready. */
export const k3sLacksNetwork = pure(
  (settings: Settings, nodes: readonly KnownNode[]) =>
    settings['flannel-backend'] === 'none' && !nodes.some(({ ready }) => ready),
)

/** Whether the inventory has charts or manifests, any of which could install a network plugin. */
export const k3sMayInstallNetwork = pure(
  (input: {
    k3s_servers: Hosts
    hostvars: HostVars<{
      cluster_charts: readonly Chart[] | null
      cluster_manifests: readonly unknown[] | null
      extra_manifests?: readonly string[]
    }>
  }) =>
    input.k3s_servers.some((host) => {
      const server = input.hostvars[host]!
      return [server.cluster_charts, server.cluster_manifests, server.extra_manifests].some(
        (list) => list?.length,
      )
    }),
)

/** Returns the requested runtime: `docker`, a socket address, or an empty string for the embedded containerd. */
export const k3sRuntimeWanted = pure((input: { k3s_node_config: Settings; k3s_args: string }) => {
  const { k3s_node_config: config, k3s_args: args } = input
  if (config.docker === true || /--docker\b/.test(args)) return 'docker'
  const endpoint = /--container-runtime-endpoint[ =](\S+)/.exec(args)?.[1]
  return endpoint ?? (config['container-runtime-endpoint'] as string | undefined) ?? ''
})

/** Returns the k3s settings derived from the host's properties, except those that the user has set. */
export const k3sHostSettings = pure(
  (input: {
    node_prep_old_iptables: boolean
    node_prep_cis: boolean
    node_prep_is_selinux: boolean
    k3s_user_config: Settings
  }) => {
    const all = {
      'prefer-bundled-bin': input.node_prep_old_iptables,
      'protect-kernel-defaults': input.node_prep_cis,
      selinux: input.node_prep_is_selinux,
    }
    return Object.fromEntries(
      Object.entries(all).filter(([key, value]) => value && input.k3s_user_config[key] === undefined),
    )
  },
)
