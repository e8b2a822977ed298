import type { TaskResult } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** The value of `drain` if the user gives none. Default: false. */
  kube_drains_by_default?: boolean
}

export interface Results {
  kube_patch_reboot: TaskResult
  kube_patch: { names: string[]; reason: string; report: string[]; due: boolean }
}
