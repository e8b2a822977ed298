import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

interface Inventory {
  readonly groups: Readonly<Record<string, Hosts | undefined>>
  readonly hostvars: HostVars<{ distribution?: unknown; server_group?: string }>
}

const allDistributions = ['k3s', 'kubeadm']

/** Returns the possible values of `kube_distribution`. With no servers yet, both are possible: a play may add servers later. */
export const kubeDistributions = pure(({ groups, hostvars }: Inventory): readonly string[] => {
  const names = new Set((groups.all ?? []).map((host) => hostvars[host]!.server_group ?? 'server'))
  const [group = 'server'] = names
  const first = groups[group]?.[0]
  if (first !== undefined && names.size === 1)
    return [hostvars[first]!.distribution === 'kubeadm' ? 'kubeadm' : 'k3s']
  const isKubespray = (groups.kube_control_plane ?? groups['kube-master'] ?? []).length > 0
  return isKubespray && first === undefined ? ['kubeadm'] : allDistributions
})
