import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/k3s_cluster/lib/types.js'

/** Hosts that are no nodes any more and did not answer: they still have k3s. */
export const k3sNotCleaned = pure(
  ({
    k3s_scale: plan,
    hostvars,
  }: {
    k3s_scale: { leave: Hosts; idle: Hosts }
    hostvars: HostVars<{
      k3s_leaving_facts?: { unreachable?: boolean }
      k3s_idle_files?: { unreachable?: boolean }
    }>
  }) =>
    [...plan.leave, ...plan.idle].filter((host) => {
      const { k3s_leaving_facts: facts, k3s_idle_files: files } = hostvars[host]!
      return facts?.unreachable === true || files?.unreachable === true
    }),
)
