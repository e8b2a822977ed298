import type { Hosts, HostVars } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_ownership/interface.js'
import { identityOfBackup, isSame } from '../lib/origin.js'

/** Whether one of the hosts belongs to the cluster of a backup. */
export function kubeHasBackupCa(
  directory: string,
  hosts: Hosts,
  hostvars: HostVars<Partial<Pick<OwnershipResults, 'kube_owner'>>>,
): boolean {
  const identity = identityOfBackup(directory)
  return hosts.some((host) => isSame(identity, hostvars[host]!.kube_owner?.cluster ?? null))
}
