import type { Hosts } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Variables {
  k3s_agent_batches: string[][]
  k3s_agents_by_zone: Hosts
}
