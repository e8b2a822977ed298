import type { LoopResult, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Results {
  k3s_runtime_files: LoopResult<{ dest: string }>
  k3s_runtime_gone: LoopResult<string>
  k3s_flannel_conf: TaskResult
  k3s_nvidia: TaskResult
}
