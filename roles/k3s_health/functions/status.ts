import { pure } from 'tsplay'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Maps each server that responded to the k3s_health query to its node list, as JSON text. */
export const k3sHealthAnswers = pure(
  (input: { k3s_servers: Hosts; hostvars: HostVars<{ k3s_health_nodes?: TaskResult }> }) =>
    Object.fromEntries(
      input.k3s_servers.flatMap((host) => {
        const queryResult = input.hostvars[host]!.k3s_health_nodes
        return queryResult?.rc === 0 ? [[host, queryResult.stdout ?? '']] : []
      }),
    ),
)
