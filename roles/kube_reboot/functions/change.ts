import { pure } from 'tsplay'
import type { KnownNode } from 'tsplay/roles/lib/cluster/cluster-view.js'
import { cordonLabel } from 'tsplay/roles/lib/cluster/marks.js'
import type { Change } from 'tsplay/roles/lib/state/request.js'

interface Found {
  readonly installed: boolean
  /** Whether the host is a member of a separate etcd. */
  readonly member?: boolean
  /** Whether an interrupted run has rebooted the host. */
  readonly rebooted: boolean
  /** Whether the host has been up for `min_uptime`. */
  readonly due: boolean
  /** The result of kube_patch, or null for a plain reboot. */
  readonly updates: {
    readonly due: boolean
    readonly names: readonly string[]
    readonly reason?: string
  } | null
  readonly drain: boolean
}

/** Returns the change of a host in reboot.yaml or patch.yaml, or null if it is left alone. */
export const kubeRebootChange = pure((host: string, node: KnownNode | null, found: Found): Change | null => {
  const { installed, rebooted, updates, drain, member } = found
  if (!installed && !member) return null
  const subject = { host, ...(member && { member }) }
  if (updates?.due ?? (found.due && !rebooted)) {
    const note = updates?.names.length ? `${updates.names.length} to update` : null
    const outage = { ...subject, stops: 'pods', drain, note } as const
    if (updates === null || updates.reason) return { ...outage, action: 'reboot' }
    return { ...outage, action: 'update', condition: 'reboots if the updates need it' }
  }
  const isUnfinished = (rebooted && updates === null) || node?.labels?.[cordonLabel] === 'reboot'
  return isUnfinished
    ? { ...subject, action: 'wait', resumes: 'reboot', note: 'an interrupted run has rebooted it' }
    : null
})
