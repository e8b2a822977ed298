import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Inputs {
  /** Copies of earlier playbooks set it. */
  kubeadm_renews_expired: boolean
}

export interface Results {
  kubeadm_certificate_files: TaskResult
}
