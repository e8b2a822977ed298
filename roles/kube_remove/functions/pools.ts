import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

/** Returns a map from each reachable host to a boolean: true if the distribution is configured on that host. */
export const kubeInstalledHosts = pure(
  (input: { kube_nodes: Hosts; hostvars: HostVars<{ kube_pool_config?: { stat?: { exists: boolean } } }> }) =>
    Object.fromEntries(
      input.kube_nodes.flatMap((host) => {
        const stat = input.hostvars[host]!.kube_pool_config?.stat
        return stat === undefined ? [] : [[host, stat.exists]]
      }),
    ),
)
