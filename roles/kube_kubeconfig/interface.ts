import type { Kubeconfig } from 'tsplay/roles/lib/access/kubeconfig.js'
import type { UserRequest } from 'tsplay/roles/lib/access/user/request.js'
import type { TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** Default: the administrator. */
  k3s_kubeconfig_person?: { name: string; namespace: Text; credentials: object }
}

export interface Results {
  k3s_kubeconfig_new: { kubeconfig: Kubeconfig; context?: string; warning?: Text; via?: true }
  k3s_kubeconfig_now: TaskResult

  k3s_person: UserRequest | null
}

export interface Variables {
  k3s_kubeconfig_old: Partial<Kubeconfig>
}
