import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Maps each host that responded to whether the distribution is configured on it. */
export const kubeInstalledHosts = pure(
  (input: { kube_nodes: Hosts; hostvars: HostVars<{ kube_pool_config?: { stat?: { exists: boolean } } }> }) =>
    Object.fromEntries(
      input.kube_nodes.flatMap((host) => {
        const stat = input.hostvars[host]!.kube_pool_config?.stat
        return stat === undefined ? [] : [[host, stat.exists]]
      }),
    ),
)
