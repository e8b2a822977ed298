import type { TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import type { Registries } from 'tsplay/roles/lib/host/cgroup-driver/containerd-config.js'

export interface Params {
  /** Default: as `kubeadm_plan` says. */
  kubeadm_restarts_proxy?: boolean

  /** The nodes must be Ready after this time. Default: any time. */
  kubeadm_ready_since?: number
  /** Whether to remove add-ons that left the inventory. Default: false. */
  kubeadm_prunes?: boolean

  /** Whether this host creates the cluster. Default: false. */
  kubeadm_creates?: boolean

  /** The programs to activate. */
  kubeadm_activated: readonly string[]
}

export interface Results {
  kubeadm_listed_images: TaskResult
  kubeadm_ca: TaskResult

  kubeadm_certificate_files: TaskResult
}

export interface Variables {
  cgroup_registries: Registries
  cgroup_runtime_files: readonly string[]

  kubeadm_node_programs: readonly string[]
}
