import { pure } from 'tsplay'
import type { Hosts, HostVars, LoopResult, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Maps each server that responded to the k3s_health query to its node list, as JSON text. */
export const k3sHealthAnswers = pure(
  (input: {
    k3s_servers: Hosts
    hostvars: HostVars<{ k3s_health_nodes?: TaskResult }>
    k3s_health_outside?: LoopResult<string>
  }) =>
    Object.fromEntries(
      input.k3s_servers.flatMap((host) => {
        const queryResult =
          input.hostvars[host]!.k3s_health_nodes ??
          input.k3s_health_outside?.results?.find(({ item }) => item === host)
        return queryResult?.rc === 0 ? [[host, queryResult.stdout ?? '']] : []
      }),
    ),
)
