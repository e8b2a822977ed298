import { decision } from './decision.js'

/** The `hosts` of a play for the whole cluster: the group of the servers, and the agents that are not spare. */
export const k3sHosts = decision(['groups'], (vars) => [
  vars.server_group ?? 'server',
  ...(vars.groups[vars.agent_group ?? 'agent'] ?? []).filter(
    (host) => !vars.groups.k3s_spare?.includes(host),
  ),
])

/** The declared sizes. `k3s_pool_sizes` may be set for the cluster, or in the pools themselves. */
export const k3sPoolSizes = decision(['groups', 'hostvars'], (vars) => {
  const declared = [vars.server_group ?? 'server', vars.agent_group ?? 'agent']
    .flatMap((group) => vars.groups[group] ?? [])
    .flatMap((host) => Object.entries(vars.hostvars[host]!.k3s_pool_sizes ?? {}))
  return [...new Map(declared.map(([pool, size]) => [`${pool}=${size}`, { pool, size }])).values()]
})

/** Whether k3s is configured, for each host that was asked and has answered. */
export const k3sInstalledHosts = decision(['k3s_nodes', 'hostvars'], (vars) =>
  Object.fromEntries(
    vars.k3s_nodes.flatMap((host) => {
      const stat = vars.hostvars[host]!.k3s_pool_config?.stat
      return stat === undefined ? [] : [[host, stat.exists]]
    }),
  ),
)
