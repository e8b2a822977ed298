import { pure } from 'tsplay'
import type { Settings } from '../lib/flags.js'
import type {
  AddonObject,
  Chart,
  HostFacts,
  Hosts,
  HostVars,
  ManifestSource,
  NodeObject,
  Text,
} from '../lib/types.js'

const listOf = (value: unknown): string[] => [value ?? []].flat() as string[]

/** The cgroup driver that the user sets for kubelet. Of several, the last counts. */
export const k3sKubeletDriver = pure(
  ({ k3s_settings: settings }: { k3s_settings: Settings }) =>
    listOf(settings['kubelet-arg'])
      .map((arg) => /^(?:--)?cgroup-driver=(.*)$/.exec(arg)?.[1])
      .findLast((found) => found !== undefined) ?? null,
)

/** The driver that kubelet and runtime must agree on. k3s keeps its own containerd and its kubelet in step by itself. */
export const k3sCgroupDriver = pure(
  (input: {
    cgroup_driver: string
    container_runtime: string
    k3s_kubelet_driver: Text
    facts: HostFacts | null
  }) => {
    if (input.cgroup_driver !== 'auto') return input.cgroup_driver
    if (input.container_runtime !== 'k3s' && input.k3s_kubelet_driver !== null)
      return input.k3s_kubelet_driver
    if (input.facts === null) throw new Error('the facts of the host were not gathered')
    return input.facts.init === 'systemd' ? 'systemd' : 'cgroupfs'
  },
)

const runtimeSettings: Readonly<Record<string, object>> = {
  docker: { docker: true },
  containerd: { 'container-runtime-endpoint': 'unix:///run/containerd/containerd.sock' },
  crio: { 'container-runtime-endpoint': 'unix:///var/run/crio/crio.sock' },
}

/** How k3s finds the container runtime. */
export const k3sRuntimeConfig = pure(
  ({ container_runtime: runtime }: { container_runtime: string }) => runtimeSettings[runtime] ?? {},
)

/** Arguments of the user win. */
export const k3sKubeletArgs = pure(
  (input: { k3s_user_kubelet_args: readonly string[]; k3s_runtime_kubelet_args: readonly string[] }) => {
    const own = input.k3s_user_kubelet_args
    const hasDriver = own.some((arg) => arg.startsWith('cgroup-driver='))
    return [...new Set([...(hasDriver ? [] : input.k3s_runtime_kubelet_args), ...own])]
  },
)

/** The settings from k3s_node_network, except those that the user has set. */
export const k3sNetworkConfig = pure(
  (input: {
    k3s_node_ip: Text
    k3s_settings: Settings
    k3s_node_network?: { node_ip: Text; flannel_iface: Text }
  }) => {
    const { k3s_settings: settings, k3s_node_network: chosen } = input
    const nodeIp = input.k3s_node_ip ?? (settings['node-ip'] === undefined ? chosen?.node_ip : null)
    const flannelIface = settings['flannel-iface'] === undefined ? chosen?.flannel_iface : null
    return {
      ...((nodeIp ?? null) === null ? {} : { 'node-ip': nodeIp }),
      ...((flannelIface ?? null) === null ? {} : { 'flannel-iface': flannelIface }),
    }
  },
)

/** The names of the nodes that were Ready at the last query. */
export const k3sReadyNodes = pure((input: { k3s_seen_nodes: Readonly<Record<string, NodeObject>> }) =>
  Object.values(input.k3s_seen_nodes)
    .filter(({ status }) =>
      status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True'),
    )
    .map(({ metadata }) => metadata.name),
)

/** Whether the network plugin is still to be installed: flannel is off, and no node was Ready when the run began. */
export const k3sAwaitsNetwork = pure(
  (input: { k3s_server_settings: Settings; k3s_seen_nodes: Readonly<Record<string, NodeObject>> }) =>
    input.k3s_server_settings['flannel-backend'] === 'none' && k3sReadyNodes(input).length === 0,
)

/** Whether the inventory installs anything that may be a network plugin. */
export const k3sMayInstallNetwork = pure(
  (input: {
    k3s_servers: Hosts
    hostvars: HostVars<{
      k3s_charts: readonly Chart[] | null
      k3s_manifests: readonly (string | AddonObject | ManifestSource)[] | null
      extra_manifests?: readonly string[]
    }>
  }) =>
    input.k3s_servers.some((host) => {
      const server = input.hostvars[host]!
      return [server.k3s_charts, server.k3s_manifests, server.extra_manifests].some((list) => list?.length)
    }),
)
