import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Results {
  container_runtime_offered: TaskResult
}
