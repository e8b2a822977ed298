import type { Hosts, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** Whether the plan leaves labels and taints as they are. Default: false. */
  k3s_keeps_marks?: boolean
  /** Whether to add the settings that the new release needs. Default: false. */
  k3s_adds_needed_settings?: boolean
  k3s_upgrade_hosts?: Hosts
  k3s_api_host?: Text
}

export interface Results {
  k3s_stopped: TaskResult
  k3s_rolled_back: TaskResult
}

export interface Variables {
  k3s_needed_kubelet_args: readonly string[]
}
