import { pure } from 'tsplay'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the cgroup driver in the user's kubelet arguments, or null. The last occurrence wins. */
export const kubeKubeletDriver = pure(
  ({ kube_kubelet: kubelet }: { kube_kubelet: { args: readonly string[] } }) =>
    kubelet.args
      .map((arg) => /^(?:--)?cgroup-driver=(.*)$/.exec(arg)?.[1])
      .findLast((found) => found !== undefined) ?? null,
)

/** Returns the cgroup driver for kubelet and the runtime. With an embedded runtime, `auto` depends only on the init system. */
export const kubeCgroupDriver = pure(
  (input: {
    cgroup_driver: string
    kube_own_runtime: boolean
    kube_kubelet_driver: Text
    kube_own_facts: { init: string } | null
  }) => {
    if (input.cgroup_driver !== 'auto') return input.cgroup_driver
    if (!input.kube_own_runtime && input.kube_kubelet_driver !== null) return input.kube_kubelet_driver
    if (input.kube_own_facts === null) throw new Error('the facts of the host were not gathered')
    return input.kube_own_facts.init === 'systemd' ? 'systemd' : 'cgroupfs'
  },
)
