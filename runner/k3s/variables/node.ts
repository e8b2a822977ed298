import { decision } from './decision.js'

const listOf = (value: unknown): string[] => [value ?? []].flat() as string[]

/** The cgroup driver that the user sets for kubelet. Of several, the last counts. */
export const k3sKubeletDriver = decision(
  ['k3s_settings'],
  ({ k3s_settings: settings }) =>
    listOf(settings['kubelet-arg'])
      .map((arg) => /^(?:--)?cgroup-driver=(.*)$/.exec(arg)?.[1])
      .findLast((found) => found !== undefined) ?? null,
)

/** The driver that kubelet and runtime must agree on. k3s keeps its own containerd and its kubelet in step by itself. */
export const k3sCgroupDriver = decision(
  ['cgroup_driver', 'container_runtime', 'k3s_kubelet_driver', 'facts'],
  (vars) => {
    if (vars.cgroup_driver !== 'auto') return vars.cgroup_driver
    if (vars.container_runtime !== 'k3s' && vars.k3s_kubelet_driver !== null) return vars.k3s_kubelet_driver
    return vars.facts.init === 'systemd' ? 'systemd' : 'cgroupfs'
  },
)

const runtimeSettings: Readonly<Record<string, object>> = {
  docker: { docker: true },
  containerd: { 'container-runtime-endpoint': 'unix:///run/containerd/containerd.sock' },
  crio: { 'container-runtime-endpoint': 'unix:///var/run/crio/crio.sock' },
}

/** How k3s finds the container runtime. */
export const k3sRuntimeConfig = decision(
  ['container_runtime'],
  ({ container_runtime: runtime }) => runtimeSettings[runtime] ?? {},
)

/** Arguments of the user win. */
export const k3sKubeletArgs = decision(['k3s_user_kubelet_args', 'k3s_runtime_kubelet_args'], (vars) => {
  const own = vars.k3s_user_kubelet_args
  const hasDriver = own.some((arg) => arg.startsWith('cgroup-driver='))
  return [...new Set([...(hasDriver ? [] : vars.k3s_runtime_kubelet_args), ...own])]
})

/** What the module k3s_node_network has chosen, unless the user has set it. */
export const k3sNetworkConfig = decision(['k3s_node_ip', 'k3s_settings'], (vars) => {
  const { k3s_settings: settings, k3s_node_network: chosen } = vars
  const nodeIp = vars.k3s_node_ip ?? (settings['node-ip'] === undefined ? chosen?.node_ip : null)
  const flannelIface = settings['flannel-iface'] === undefined ? chosen?.flannel_iface : null
  return {
    ...((nodeIp ?? null) === null ? {} : { 'node-ip': nodeIp }),
    ...((flannelIface ?? null) === null ? {} : { 'flannel-iface': flannelIface }),
  }
})

/** The names of the nodes that were Ready when the API was last asked. */
export const k3sReadyNodes = decision(['k3s_seen_nodes'], (vars) =>
  Object.values(vars.k3s_seen_nodes)
    .filter(({ status }) =>
      status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True'),
    )
    .map(({ metadata }) => metadata.name),
)

/** Whether the network plugin is still to be installed: flannel is off, and no node was Ready when the run began. */
export const k3sAwaitsNetwork = decision(
  ['k3s_server_settings', 'k3s_seen_nodes'],
  (vars) => vars.k3s_server_settings['flannel-backend'] === 'none' && k3sReadyNodes(vars).length === 0,
)

/** Whether the inventory installs anything that may be a network plugin. */
export const k3sMayInstallNetwork = decision(['k3s_servers', 'hostvars'], (vars) =>
  vars.k3s_servers.some((host) => {
    const server = vars.hostvars[host]!
    return [server.k3s_charts, server.k3s_manifests, server.extra_manifests].some((list) => list?.length)
  }),
)
