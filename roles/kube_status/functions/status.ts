import { pure } from 'tsplay'
import type { Results as DistributionResults } from 'tsplay/roles/kube_cluster/interface.js'
import type { Distribution } from 'tsplay/roles/lib/cluster/datastore/etcd-gateway.js'
import type { Hosts, HostVars, Installed, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { HostView } from 'tsplay/roles/lib/status/host.js'
import type { ClusterItem } from 'tsplay/roles/lib/status/items.js'
import type { HostProbe } from 'tsplay/roles/lib/status/probe.js'

interface Queried {
  kube_status_query?: { items?: readonly ClusterItem[] | null }
  kube_status_retry?: { items?: readonly ClusterItem[] | null }
}

/** Returns the nodes and pods that a server has listed, or null. */
export const kubeStatusItems = pure(
  (host: Text, hostvars: HostVars<Queried>): readonly ClusterItem[] | null =>
    host === null
      ? null
      : (hostvars[host]!.kube_status_query?.items ?? hostvars[host]!.kube_status_retry?.items ?? null),
)

/** Returns the first server that has listed them, or null. */
export const kubeStatusAnswered = pure(
  (servers: Hosts, hostvars: HostVars<Queried>): Text =>
    servers.find((host) => kubeStatusItems(host, hostvars) !== null) ?? null,
)

export const kubeStatusNames = pure((items: readonly ClusterItem[] | null): string[] =>
  (items ?? []).flatMap(({ kind, metadata }) => (kind === 'Node' ? metadata.name : [])),
)

/** Whether this host runs a registered kubelet. */
export const kubeStatusIsNode = pure(
  (input: { kube_status_probe: { stdout: string }; kube_node_name: string; kube_status_names: Hosts }) =>
    /^state active$/m.test(input.kube_status_probe.stdout) &&
    input.kube_status_names.includes(input.kube_node_name),
)

/** Builds the `hosts` argument of the module kube_status. */
export const kubeStatusHosts = pure(
  (input: {
    kube_nodes: Hosts
    ansible_play_hosts_all: Hosts
    hostvars: HostVars<{
      kube_status_host: object
      kube_status_probe: DistributionResults['kube_status_probe']
    }>
    kube_status_silent: object
    kube_servers: Hosts
  }) =>
    input.kube_nodes
      .filter((host) => input.ansible_play_hosts_all.includes(host))
      .map((host) => {
        const { kube_status_probe: probe } = input.hostvars[host]!
        return probe?.stdout === undefined
          ? { ...input.kube_status_silent, host, server: input.kube_servers.includes(host) }
          : input.hostvars[host]!.kube_status_host
      }),
)

/** Maps each host of a pool with one of these spare hosts to that pool. */
export const kubeSparePools = pure(
  (
    sizes: readonly { pool: string }[],
    groups: Readonly<Record<string, Hosts>>,
    spare: Hosts,
  ): Record<string, string> =>
    Object.fromEntries(
      sizes.flatMap(({ pool }) => {
        const hosts = groups[pool] ?? []
        return hosts.some((host) => spare.includes(host)) ? hosts.map((host) => [host, pool]) : []
      }),
    ),
)

const tokenEvidence = (installed?: Installed) =>
  installed?.empty_token && { emptyToken: installed.empty_token }

/** Collects what the diagnosis needs from one host. `log` is the distribution's own reading of the log. */
export const kubeStatusEvidence = pure(
  (
    input: {
      kube_probed: { probe: HostProbe }
      facts: { time: { offset_ms: number } } & Partial<Record<Distribution, Installed>>
      kube_kubelet: { node_ip: string | readonly string[] | null }
      kube_cluster_info: { error?: Text } | null
      kube_distribution: Distribution
      cluster_network_check: boolean
    },
    address?: Text,
    log?: HostProbe['log'],
    cache?: DistributionResults['kube_status_cache'],
  ): HostView['evidence'] => ({
    probe: {
      ...input.kube_probed.probe,
      ...(log && { log }),
      ...tokenEvidence(input.facts[input.kube_distribution]),
      ...(input.facts[input.kube_distribution]?.unproven === 'changed' && { hasUnprovenControllers: true }),
      ...(cache?.stalled && { hasStalledCache: true }),
    },
    clockMs: input.facts.time.offset_ms,
    address: address ?? null,
    // With kubeadm, this setting is the inventory's. The probe has that of the node.
    pinned:
      input.kube_distribution === 'kubeadm'
        ? []
        : String(input.kube_kubelet.node_ip ?? '')
            .split(/[, ]+/)
            .filter(Boolean),
    unfinished: input.facts[input.kube_distribution]?.unfinished,
    checksNetwork: input.cluster_network_check,
    apiError: input.kube_cluster_info?.error ?? null,
  }),
)
