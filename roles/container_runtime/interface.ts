import type { TaskResult } from 'tsplay/roles/lib/cluster/types.js'

export interface Results {
  /** The directories that had NVIDIA's runtime before this run. */
  container_runtime_nvidia: TaskResult
  container_runtime_offered: TaskResult
}
