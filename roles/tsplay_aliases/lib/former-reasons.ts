import type { TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'
import {
  changedPaths,
  type FileResults,
  isDropIn,
  type RestartReason,
} from 'tsplay/roles/kube_rolling/lib/reasons.js'

/** Earlier copies of k3s_service read these results too, so the shipped roles keep their names. */
interface FormerResults {
  k3s_copied?: FileResults
  k3s_fetched?: TaskResult
  k3s_nvidia?: TaskResult
  k3s_runtime_files?: FileResults
  k3s_runtime_gone?: FileResults
  node_prep_written?: FileResults
  node_prep_gone?: FileResults
  cgroup_postponed?: 'pods' | 'restart' | null
}

/** Returns the reasons to restart that copies of earlier roles have only registered. */
export function formerReasons(variables: object): RestartReason[] {
  const host: FormerResults = variables
  const reasons = [
    ...changedPaths(host.k3s_runtime_files, host.k3s_runtime_gone),
    ...changedPaths(host.node_prep_written, host.node_prep_gone).filter(isDropIn),
    ...(host.k3s_copied?.results?.[0]?.changed || host.k3s_fetched?.changed ? ['the binary'] : []),
    ...(host.k3s_nvidia?.stdout === 'unseen' ? ['the runtime of NVIDIA'] : []),
  ].map((name): RestartReason => ({ name, needs: 'service' }))
  if (!host.cgroup_postponed) return reasons
  return [
    ...reasons,
    { name: 'the container runtime', needs: host.cgroup_postponed === 'pods' ? 'pods' : 'runtime' },
  ]
}
