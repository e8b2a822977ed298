import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Results {
  /** The directories that had NVIDIA's runtime before this run. */
  container_runtime_nvidia: TaskResult
  container_runtime_offered: TaskResult
}
