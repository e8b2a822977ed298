import { pure } from 'tsplay'
import type { Results } from 'tsplay/roles/firewall/interface.js'
import { uncheckedLabel } from 'tsplay/roles/lib/cluster/marks.js'
import type { NodePorts } from 'tsplay/roles/lib/cluster/ports.js'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import { labelOf } from 'tsplay/roles/lib/plan/checks.js'
import type { Plan } from 'tsplay/roles/lib/plan/plan.js'
import type { State } from 'tsplay/roles/lib/state/state.js'
import { checkedNodes, unreadyNotes } from 'tsplay/roles/lib/status/network/pairs.js'
import type { CheckedNode, StartedPods } from 'tsplay/roles/lib/status/network/pods.js'
import { connectionsOf, resultOf } from 'tsplay/roles/lib/status/network/result.js'

/** A node that did not become Ready has missed the check too. */
const dueLabels = [uncheckedLabel, labelOf('network'), labelOf('ready')]

/** Returns the hosts that joined in this run, whose firewall has changed, or whose last check did not pass. */
export const kubeNetworkDue = pure(
  (
    plan: Partial<Plan> | null,
    { nodes }: State,
    hosts: Hosts,
    hostvars: HostVars<Partial<Pick<Results, 'firewall_changed'>>>,
    joined: Hosts = [],
  ) => {
    const turns = (plan?.batches ?? []).flatMap((batch) => batch.turns)
    const due = new Set([
      ...joined,
      ...turns.filter(({ action }) => action === 'create' || action === 'join').map(({ host }) => host),
      ...nodes.filter(({ labels }) => dueLabels.some((label) => labels?.[label])).map(({ host }) => host),
    ])
    return hosts.filter((host) => due.has(host) || hostvars[host]!.firewall_changed)
  },
)

export const kubeNetworkNodes = pure(checkedNodes)

export const kubeNetworkUnready = pure(unreadyNotes)

/** Maps each host to the addresses of the pods that it connects to. */
export const kubeNetworkTargets = pure((nodes: readonly CheckedNode[], started: StartedPods) => {
  const targets: Record<string, string[]> = {}
  for (const { from, address } of connectionsOf(nodes, started))
    targets[from.host!] = [...(targets[from.host!] ?? []), address]
  return targets
})

export const kubeNetworkResult = pure(
  (
    nodes: readonly CheckedNode[],
    started: StartedPods,
    { pod_ports: ports }: NodePorts,
    hostvars: HostVars<{ kube_network_connections?: TaskResult }>,
  ) =>
    resultOf(nodes, started, (host) => hostvars[host]!.kube_network_connections?.stdout_lines ?? [], ports),
)
