import type { TaskResult } from 'tsplay/roles/lib/cluster/types.js'

export interface Results {
  kube_verify_nodes: TaskResult
}

export interface Variables {
  kube_verify_kubectl: readonly string[]
}
