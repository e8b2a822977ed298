import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/k3s_cluster/lib/types.js'

/** Whether k3s is configured, for each host that was asked and has answered. */
export const k3sInstalledHosts = pure(
  (input: { k3s_nodes: Hosts; hostvars: HostVars<{ k3s_pool_config?: { stat?: { exists: boolean } } }> }) =>
    Object.fromEntries(
      input.k3s_nodes.flatMap((host) => {
        const stat = input.hostvars[host]!.k3s_pool_config?.stat
        return stat === undefined ? [] : [[host, stat.exists]]
      }),
    ),
)
