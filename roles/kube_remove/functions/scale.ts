import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'
import type { Results as Removal, Results } from '../interface.js'

/** Whether hosts join or have left, also in an interrupted run, so that the firewalls need an update. */
export const kubeMembersChange = pure(
  (input: {
    kube_joining: Hosts
    kube_removed_nodes: Removal['kube_removed_nodes']
    kube_former_nodes: Hosts
    hostvars: HostVars<Partial<Pick<Results, 'kube_idle_files'>>>
  }): boolean =>
    input.kube_joining.length + input.kube_removed_nodes.length > 0 ||
    input.kube_former_nodes.some((host) => input.hostvars[host]!.kube_idle_files?.stat?.exists),
)

/** Returns the former nodes that were unreachable, and therefore were not cleaned up. */
export const kubeNotCleaned = pure(
  ({
    kube_membership: plan,
    hostvars,
  }: {
    kube_membership: { leave: Hosts; idle: Hosts }
    hostvars: HostVars<{
      kube_leaving_facts?: Removal['kube_leaving_facts']
      kube_idle_files?: Results['kube_idle_files']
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
