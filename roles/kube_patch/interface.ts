import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Results {
  kube_patch_reboot: TaskResult
  kube_patch: { names: string[]; reason: string; report: string[]; due: boolean }
}
