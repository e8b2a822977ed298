import { pure } from 'tsplay'
import type { Hosts, HostVars, LoopResult, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** The list of nodes, as JSON, of each server that answered the role k3s_health. */
export const k3sHealthAnswers = pure(
  (input: {
    k3s_servers: Hosts
    hostvars: HostVars<{ k3s_health_nodes?: TaskResult }>
    k3s_health_outside?: LoopResult<string>
  }) =>
    Object.fromEntries(
      input.k3s_servers.flatMap((host) => {
        const answer =
          input.hostvars[host]!.k3s_health_nodes ??
          input.k3s_health_outside?.results?.find(({ item }) => item === host)
        return answer?.rc === 0 ? [[host, answer.stdout ?? '']] : []
      }),
    ),
)
