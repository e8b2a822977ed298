import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import type { Hosts, HostVars, Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { PodSecurity } from 'tsplay/roles/lib/k3s/types.js'
import { listOf } from 'tsplay/roles/lib/ownership/k3s/settings.js'

const when = (condition: boolean, settings: Settings): Settings => (condition ? settings : {})

/** Returns the settings that enable or disable server components. */
export const k3sServerSwitches = pure(
  (input: {
    agent_token: unknown
    k3s_datastore_endpoint: Text
    k3s_network_policy: boolean
    k3s_cloud_controller: boolean
    k3s_helm_controller: boolean
    k3s_kube_proxy: boolean
    k3s_agentless: boolean
    k3s_servers: Hosts
    k3s_server_role: string
    hostvars: HostVars<{ k3s_agentless: boolean }>
  }): Settings => {
    const isAnyAgentless = input.k3s_servers.some((host) => input.hostvars[host]!.k3s_agentless === true)
    return {
      ...when(input.agent_token !== null, { 'agent-token': String(input.agent_token) }),
      ...when(input.k3s_datastore_endpoint !== null, { 'datastore-endpoint': input.k3s_datastore_endpoint }),
      ...when(!input.k3s_network_policy, { 'disable-network-policy': true }),
      ...when(!input.k3s_cloud_controller, { 'disable-cloud-controller': true }),
      ...when(!input.k3s_helm_controller, { 'disable-helm-controller': true }),
      ...when(!input.k3s_kube_proxy, { 'disable-kube-proxy': true }),
      ...when(input.k3s_agentless, { 'disable-agent': true }),
      // An agentless server reaches webhooks and metrics through other nodes. The mode must be the same on all servers.
      ...when(isAnyAgentless, { 'egress-selector-mode': 'cluster' }),
      ...when(input.k3s_server_role === 'etcd', {
        'disable-apiserver': true,
        'disable-controller-manager': true,
        'disable-scheduler': true,
      }),
      ...when(input.k3s_server_role === 'control-plane', { 'disable-etcd': true }),
    }
  },
)

/** Returns the kube-apiserver arguments. User arguments come last, because the last value of a repeated flag wins. */
export const k3sApiserverArgs = pure(
  (input: {
    k3s_pod_security: PodSecurity | null
    k3s_admission_file: string
    k3s_user_server_config: Settings
  }) => [
    ...(input.k3s_pod_security === null ? [] : [`admission-control-config-file=${input.k3s_admission_file}`]),
    ...listOf(input.k3s_user_server_config['kube-apiserver-arg']),
  ],
)

/** Returns a server's config.yaml, excluding the join settings. */
export const k3sServerSettings = pure(
  (
    input: {
      k3s_server_switches: Settings
      k3s_node_config: Settings
      k3s_disabled: readonly string[]
      k3s_apiserver_args: readonly unknown[]
      api_endpoint: string
      api_vip?: string | null
      k3s_user_config: Settings
    },
    snapshots: Settings = {},
  ) => {
    const { k3s_disabled: disable, k3s_apiserver_args: args } = input
    const names = [input.api_endpoint, ...listOf(input.api_vip), ...listOf(input.k3s_user_config['tls-san'])]
    return combine(
      input.k3s_server_switches,
      snapshots,
      input.k3s_node_config,
      when(disable.length > 0, { disable }),
      when(args.length > 0, { 'kube-apiserver-arg': args }),
      { 'tls-san': [...new Set(names)] },
    ) as Settings
  },
)
