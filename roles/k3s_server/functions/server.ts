import { pure } from 'tsplay'
import type { Hosts, Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'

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

/** Whether config.yaml has `server`. A server without it and without data creates a cluster. */
export const k3sServerJoins = pure(
  (input: {
    facts: { k3s: Pick<Installation, 'managed' | 'datastore' | 'server'> }
    k3s_servers: Hosts
    k3s_is_first_server: boolean
    /** Whether the others get the token from this server. */
    k3s_is_source: boolean
    k3s_kept_url: Text
  }): boolean => {
    const { managed, datastore, server } = input.facts.k3s
    // A member keeps its setting, so that the order of the inventory restarts nothing.
    if (managed && datastore === 'etcd' && input.k3s_servers.length > 1) return server !== null
    if (datastore === 'sqlite' && input.k3s_is_source) return false
    if (datastore === null && !input.k3s_is_source) return true
    return !input.k3s_is_first_server || input.k3s_kept_url !== null
  },
)
