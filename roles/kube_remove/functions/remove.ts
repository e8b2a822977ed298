import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import type { Variables as ClusterVariables } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars, Removal, Text } from 'tsplay/roles/lib/cluster/types.js'
import { unfinishedRemovals } from 'tsplay/roles/lib/membership/unfinished.js'

/** Returns the cluster's hosts after the change. Includes agentless servers, since the API may not list one that is down. */
export const kubeNodeHosts = pure(
  (input: {
    groups: Readonly<Record<string, Hosts>>
    server_group: string
    kube_agents: Hosts
    kube_removed_nodes: readonly { host: Text }[]
    hostvars: HostVars<Pick<ClusterVariables, 'kube_is_node'>>
    kube_removal: Removal
  }) => {
    const removed = input.kube_removed_nodes.map(({ host }) => host)
    const nodes = [...(input.groups.kube_join ?? []), ...input.kube_removal.nodes.map(({ host }) => host)]
    return [...(input.groups[input.server_group] ?? []), ...input.kube_agents].filter(
      (host) => !removed.includes(host) && (!input.hostvars[host]!.kube_is_node || nodes.includes(host)),
    )
  },
)

/** Describes the unfinished removals for the status. */
export const kubeUnfinishedRemovals = pure((...found: Parameters<typeof unfinishedRemovals>): string[] =>
  unfinishedRemovals(...found).map(
    ({ name, login }) =>
      `the removal of ${name} is unfinished, so ${login.address} may still have its installation: run ${commandText('apply', { prune_nodes: true })}`,
  ),
)
