import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'

const listOf = (value: unknown): unknown[] => [value ?? []].flat()
const when = (condition: boolean, settings: Settings): Settings => (condition ? settings : {})

/** config.yaml of a server. */
export const k3sServerConfig = pure(
  (input: {
    k3s_server_token: string
    k3s_joins: boolean
    k3s_join_url: string
    k3s_is_first_server: boolean
    k3s_has_etcd: boolean
    k3s_server_switches: Settings
    k3s_node_config: Settings
    k3s_disabled: readonly string[]
    k3s_apiserver_args: readonly string[]
    api_endpoint: string
    api_vip?: string | null
    k3s_user_config: Settings
  }) => {
    const { k3s_joins: joins, k3s_disabled: disable, k3s_apiserver_args: args } = input
    return combine(
      when(input.k3s_server_token !== '', { token: input.k3s_server_token }),
      joins ? { server: input.k3s_join_url } : {},
      when(input.k3s_is_first_server && !joins && input.k3s_has_etcd, { 'cluster-init': true }),
      input.k3s_server_switches,
      input.k3s_node_config,
      when(disable.length > 0, { disable }),
      when(args.length > 0, { 'kube-apiserver-arg': args }),
      {
        'tls-san': [
          ...new Set([
            input.api_endpoint,
            ...listOf(input.api_vip),
            ...listOf(input.k3s_user_config['tls-san']),
          ]),
        ],
      },
    )
  },
)
