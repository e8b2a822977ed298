import { readFileSync } from 'tsplay/kit'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_cluster/interface.js'
import { identityOfBackup, isSame } from 'tsplay/roles/lib/backup/origin.js'
import { type Identity, tokenPrefixOf } from 'tsplay/roles/lib/cluster/identity.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

/** Whether one of the hosts belongs to the cluster of a backup. */
export function kubeHasBackupCa(
  directory: string,
  hosts: Hosts,
  hostvars: HostVars<Partial<Pick<OwnershipResults, 'kube_owner'>>>,
): boolean {
  const identity = identityOfBackup(directory)
  return hosts.some((host) => isSame(identity, hostvars[host]!.kube_owner?.cluster ?? null))
}

/** Whether a backup fits the nodes: one belongs to its cluster, or none has a cluster to lose. */
export const kubeNodesFitBackup = (
  directory: string,
  hosts: Hosts,
  hostvars: HostVars<Partial<Pick<OwnershipResults, 'kube_owner'>>>,
): boolean =>
  hosts.every((host) => !hostvars[host]!.kube_owner?.cluster) || kubeHasBackupCa(directory, hosts, hostvars)

/** Whether the k3s token in a file has the hash of this CA. */
export function kubeHasTokenCa(file: string, identity: Identity | null): boolean {
  const prefix = tokenPrefixOf(identity)
  return prefix !== null && readFileSync(file, 'utf8').trim().startsWith(prefix)
}
