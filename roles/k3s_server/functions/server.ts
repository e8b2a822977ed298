import { pure } from 'tsplay'
import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Returns the content of a server's config.yaml. */
export const k3sServerConfig = pure(
  (input: {
    k3s_server_token: string
    k3s_joins: boolean
    k3s_join_url: string
    k3s_starts_etcd: boolean
    k3s_wanted_config: Settings
  }): Settings => ({
    ...(input.k3s_server_token !== '' && { token: input.k3s_server_token }),
    ...(input.k3s_joins && { server: input.k3s_join_url }),
    ...(input.k3s_starts_etcd && { 'cluster-init': true }),
    ...input.k3s_wanted_config,
  }),
)
