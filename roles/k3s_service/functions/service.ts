import { pure } from 'tsplay'
import type { Hosts, HostVars, Settings, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { HostFacts } from 'tsplay/roles/lib/k3s/types.js'

/** Returns the cluster's own addresses, which must bypass the proxy. */
export const k3sUnproxied = pure(
  (input: {
    k3s_nodes: Hosts
    hostvars: HostVars<{ cluster_node_ip: Text; ansible_host?: string }>
    api_endpoint: string
    k3s_cluster_cidrs: readonly string[]
    k3s_service_cidrs: readonly string[]
    k3s_server_settings: Settings
  }) => {
    const nodes = input.k3s_nodes.flatMap((host) => {
      const { cluster_node_ip: nodeIp, ansible_host: address } = input.hostvars[host]!
      return [...(nodeIp ?? '').split(','), address ?? host]
    })
    const domain = input.k3s_server_settings['cluster-domain'] ?? 'cluster.local'
    const all = [
      ...['localhost', '127.0.0.0/8', '::1'],
      ...nodes,
      input.api_endpoint,
      ...input.k3s_cluster_cidrs,
      ...input.k3s_service_cidrs,
      ...['.svc', `.${domain}`],
    ]
    return [...new Set(all.map((entry) => entry.trim()).filter((entry) => entry !== ''))]
  },
)

/** Whether the cgroup drivers of the runtime and kubelet may differ. k3s keeps them consistent unless the user overrides one. */
export const k3sDriversMayDiffer = pure(
  (input: {
    container_runtime: string
    cgroup_driver: string
    kube_kubelet_driver: Text
    containerd_config_template?: Text
    containerd_config_extra?: Text
  }) =>
    input.container_runtime !== 'k3s' ||
    input.cgroup_driver !== 'auto' ||
    input.kube_kubelet_driver !== null ||
    (input.containerd_config_template ?? input.containerd_config_extra ?? null) !== null,
)

/** Whether a running node, or one with an interrupted upgrade, is switching to a different release. */
export const k3sChangesRelease = pure(
  (input: { k3s_from_release: Text; k3s_previous_release: Text; k3s_release: Text; facts: HostFacts }) => {
    const { k3s_from_release: from, k3s_release: to } = input
    const runs = input.facts.k3s.service === 'active' || input.k3s_previous_release !== null
    return from !== null && runs && to !== null && from !== to
  },
)

/** Returns the error message for a failed start, including the remedy. */
export const k3sFailure = pure(
  (input: {
    k3s_unit: string
    k3s_from_release: Text
    ansible_failed_result?: { msg?: string; stderr?: string }
    k3s_log_errors?: { text?: readonly string[] }
    k3s_rolled_back?: TaskResult
    outcome?: readonly string[]
  }) => {
    const { msg, stderr } = input.ansible_failed_result ?? {}
    const last = (stderr ?? '').trim().split('\n').at(-1)!
    return [
      `${(msg ?? `${input.k3s_unit} does not run`).split('\n')[0]}${last === '' ? '' : `: ${last}`}`,
      ...(input.k3s_log_errors?.text ?? []),
      ...(input.k3s_rolled_back?.changed === true ? [`k3s ${input.k3s_from_release} runs again`] : []),
      ...(input.outcome ?? []),
      'Nothing else was changed. Once this is repaired, the same command continues from here.',
    ].join('\n  ')
  },
)
