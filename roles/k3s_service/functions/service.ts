import { pure } from 'tsplay'
import type { HostFacts, ServiceFile } from 'tsplay/roles/k3s_cluster/lib/types.js'
import type {
  Hosts,
  HostVars,
  LoopResult,
  Settings,
  TaskResult,
  Text,
} from 'tsplay/roles/kube_cluster/lib/types.js'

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

/** Whether k3s must restart because a file that it reads at startup has changed, in this run or since its last start. */
export const k3sRestart = pure(
  (input: {
    k3s_state: { outdated: boolean }
    k3s_started_early?: boolean
    node_prep_written?: LoopResult<{ path: string }>
    node_prep_gone?: LoopResult<string>
    k3s_config_file?: TaskResult
    k3s_copied?: LoopResult
    k3s_fetched?: TaskResult
    k3s_runtime_files?: TaskResult
    k3s_runtime_gone?: TaskResult
    k3s_unit_files?: LoopResult<ServiceFile>
    k3s_secret_files?: TaskResult
    k3s_nvidia?: TaskResult
  }) => {
    const { outdated } = input.k3s_state
    if (input.k3s_started_early) return outdated
    const hostFiles = [
      ...(input.node_prep_written?.results ?? []).map(({ changed, item }) => ({ changed, path: item.path })),
      ...(input.node_prep_gone?.results ?? []).map(({ changed, item }) => ({ changed, path: item })),
    ]
    return (
      outdated ||
      [
        input.k3s_config_file,
        input.k3s_secret_files,
        input.k3s_copied?.results?.[0],
        input.k3s_fetched,
        input.k3s_runtime_files,
        input.k3s_runtime_gone,
      ].some((result) => result?.changed === true) ||
      (input.k3s_unit_files?.results ?? []).some(({ changed, item }) => changed && item.read) ||
      input.k3s_nvidia?.stdout === 'unseen' ||
      hostFiles.some(({ changed, path }) => changed && /\/config\.yaml\.d\/|\.service\.d\//.test(path))
    )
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

const minorOf = (release: string | null) => (release ?? '').split('.').slice(0, 2).join('.')

/** Whether the node is drained before k3s restarts. */
export const k3sDrains = pure(
  (input: {
    k3s_is_node: boolean
    kube_members: Hosts
    k3s_changes_release: boolean
    facts: HostFacts
    cluster_upgrade_drain: string
    k3s_from_release: Text
    k3s_release: Text
    kube_drained_before?: boolean
  }) => {
    if (!input.k3s_is_node || input.kube_members.length < 2) return false
    // An interrupted upgrade has already drained the node.
    if (input.kube_drained_before === true) return true
    if (!input.k3s_changes_release || input.facts.k3s.service !== 'active') return false
    const { cluster_upgrade_drain: drain } = input
    return (
      drain === 'always' ||
      (drain === 'auto' && minorOf(input.k3s_from_release) !== minorOf(input.k3s_release))
    )
  },
)

/** Whether an API server is available to query this node's status. A cluster's first servers may start before any API does. */
export const k3sCanAsk = pure(
  (input: {
    k3s_is_node: boolean
    k3s_kubectl_host: string
    inventory_hostname: string
    kube_is_server: boolean
    hostvars: HostVars<{ kube_own_facts: HostFacts | null }>
  }) => {
    if (input.k3s_kubectl_host === input.inventory_hostname) return true
    if (!input.k3s_is_node) return false
    return (
      !input.kube_is_server ||
      input.hostvars[input.k3s_kubectl_host]!.kube_own_facts?.k3s.service === 'active'
    )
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
  }) => {
    const { msg, stderr } = input.ansible_failed_result ?? {}
    // After a failed drain, k3s is unchanged and the message already names the pods.
    if (msg?.startsWith('could not drain')) return msg
    const last = (stderr ?? '').trim().split('\n').at(-1)!
    return [
      `${(msg ?? `${input.k3s_unit} does not run`).split('\n')[0]}${last === '' ? '' : `: ${last}`}`,
      ...(input.k3s_log_errors?.text ?? []),
      ...(input.k3s_rolled_back?.changed === true ? [`k3s ${input.k3s_from_release} runs again`] : []),
      'Nothing else was changed. Once this is repaired, the same command continues from here.',
    ].join('\n  ')
  },
)
