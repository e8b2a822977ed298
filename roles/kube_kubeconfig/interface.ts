import type { TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Kubeconfig } from './lib/kubeconfig.js'

export interface Params {
  /** Default: the administrator. */
  k3s_kubeconfig_person?: { name: string; namespace: Text; credentials: object }
}

export interface Results {
  k3s_kubeconfig_new: { kubeconfig: Kubeconfig; context?: string; warning?: Text; via?: true }
  k3s_kubeconfig_now: TaskResult
}

export interface Variables {
  k3s_kubeconfig_old: Partial<Kubeconfig>
}
