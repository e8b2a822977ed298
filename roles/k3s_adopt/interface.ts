import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Results {
  /** Set once the settings that a takeover would lose are checked. */
  k3s_losses: TaskResult
  k3s_former_files: TaskResult
}
