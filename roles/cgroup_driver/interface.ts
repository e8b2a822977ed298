import type { TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** The server that reads the kubelet's settings. Default: `kube_kubectl_host`. */
  cgroup_asked_host?: Text
  /** Default: 10 times `cluster_timeout_factor`. */
  cgroup_kubelet_retries?: number
  /** Whether the role runs in the node's turn. Default: false. */
  cgroup_driver_rolls?: boolean
  /** Whether a change of a running node waits for its turn. Default: false. */
  cgroup_driver_postpones?: boolean
}

export interface Results {
  cgroup_effective: { runtime: Text; kubelet: Text }
  cgroup_answer: TaskResult
}
