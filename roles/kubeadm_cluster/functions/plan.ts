import { pure } from 'tsplay'
import type { Hosts, HostVars, Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import { etcdProblem } from '../lib/guards.js'
import { type HostVariables, inventoryProblems, k3sOnlyVariables } from '../lib/inventory.js'
import type { PlannedHost } from '../lib/plan.js'
import type { HostFacts, NodeState } from '../lib/types.js'

export const kubeadmInventoryProblems = pure(
  (input: { hostvars: HostVars<HostVariables>; ansible_play_hosts: Hosts }) => [
    ...new Set(input.ansible_play_hosts.flatMap((host) => inventoryProblems(input.hostvars[host]!))),
  ],
)

export const kubeadmK3sVariables = pure(k3sOnlyVariables)

export const kubeadmEtcdProblem = pure(etcdProblem)

type QueryResult = { readonly answered?: boolean }

/** Returns the results of the servers that responded, in inventory order. */
export const kubeadmAnswers = pure(
  (input: {
    kubeadm_servers: Hosts
    hostvars: HostVars<{ kubeadm_info?: QueryResult }>
    kubeadm_outside_info?: { results?: readonly (QueryResult & { item: string })[] }
  }) =>
    [
      ...input.kubeadm_servers.map((host) => ({ ...input.hostvars[host]!.kubeadm_info, host })),
      ...(input.kubeadm_outside_info?.results ?? []).map((result) => ({ ...result, host: result.item })),
    ].filter(({ answered }) => answered === true),
)

/** Builds the `hosts` argument of the kubeadm_plan module. */
export const kubeadmPlannedHosts = pure(
  (input: {
    kubeadm_nodes: Hosts
    ansible_play_hosts: Hosts
    hostvars: HostVars<{
      facts: HostFacts
      kubeadm_state: Partial<NodeState>
      kubeadm_wanted: NodeState
      kubeadm_node_name: string
      kubeadm_node_ip: string
      kube_wanted_labels: Settings
      cluster_zone_label: string
    }>
  }) =>
    input.kubeadm_nodes
      .filter((host) => input.ansible_play_hosts.includes(host))
      .map((host): PlannedHost => {
        const hostVars = input.hostvars[host]!
        return {
          host,
          server: hostVars.kubeadm_wanted.role === 'server',
          name: hostVars.kubeadm_node_name,
          addresses: hostVars.kubeadm_node_ip.split(','),
          zone: String(hostVars.kube_wanted_labels[hostVars.cluster_zone_label] ?? ''),
          facts: { ...hostVars.facts.kubeadm, state: hostVars.kubeadm_state },
          wanted: hostVars.kubeadm_wanted,
        }
      }),
)

/** Picks the space-separated `keys` from the wanted state, for the kubeadm_step module. */
export const kubeadmParts = pure((state: NodeState, keys: string) =>
  Object.fromEntries(keys.split(' ').map((key) => [key, state[key as keyof NodeState]])),
)

/** Returns the hosts and batch sizes for restarting runtimes: servers one at a time, then agents in batches. */
export const kubeadmRuntimeTurns = pure((outdated: Hosts, servers: Hosts, atOnce: string | number) => {
  const first = servers.filter((host) => outdated.includes(host))
  return { hosts: [...new Set([...first, ...outdated])], batches: [...first.map(() => 1), atOnce] }
})
