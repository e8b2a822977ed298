import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Results {
  kubeadm_certificate_files: TaskResult
}
