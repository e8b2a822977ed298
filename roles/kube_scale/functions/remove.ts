import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Spec } from 'tsplay/roles/kube_state/lib/spec.js'
import type { State } from 'tsplay/roles/kube_state/lib/state.js'

/** Returns the former nodes that were unreachable, and therefore were not cleaned up. */
export const kubeNotCleaned = pure(
  ({
    kube_scale: plan,
    hostvars,
  }: {
    kube_scale: { leave: Hosts; idle: Hosts }
    hostvars: HostVars<{
      kube_leaving_facts?: { unreachable?: boolean }
      kube_idle_files?: { unreachable?: boolean }
    }>
  }) =>
    [...plan.leave, ...plan.idle].filter((host) => {
      const { kube_leaving_facts: facts, kube_idle_files: files } = hostvars[host]!
      return facts?.unreachable === true || files?.unreachable === true
    }),
)

/** Returns the joining hosts that have not failed, and still have no node. */
export const kubeWithoutNode = pure((spec: Spec, state: State, joining: Hosts, active: Hosts): Hosts => {
  const nodes = new Set(state.nodes.map(({ host }) => host))
  return spec.nodes
    .filter(
      ({ host, kubelet }) => kubelet && joining.includes(host) && active.includes(host) && !nodes.has(host),
    )
    .map(({ host }) => host)
})
