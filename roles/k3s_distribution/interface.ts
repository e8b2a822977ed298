import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Results {
  k3s_flannel_conf: TaskResult
}
