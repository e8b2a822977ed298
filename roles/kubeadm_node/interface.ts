import type { Registries } from 'tsplay/roles/cgroup_driver/lib/containerd-config.js'
import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Params {
  /** Default: as `kubeadm_plan` says. */
  kubeadm_restarts_proxy?: boolean
}

export interface Results {
  kubeadm_listed_images: TaskResult
  kubeadm_ca: TaskResult
}

export interface Variables {
  cgroup_registries: Registries
  cgroup_runtime_files: readonly string[]
}
