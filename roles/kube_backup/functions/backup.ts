import { pure } from 'tsplay'
import { type Origin, originProblem } from 'tsplay/roles/lib/backup/origin.js'
import { stagingName } from 'tsplay/roles/lib/backup/pruning.js'
import type { Identity } from 'tsplay/roles/lib/cluster/identity.js'
import { inventoryDigest } from 'tsplay/roles/lib/cluster/inventory-digest.js'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'

export const kubeBackupStagingName = pure(stagingName)

/** Describes the cluster of this run, as a manifest does. */
export const kubeBackupOrigin = pure(
  (
    identity: Identity | null,
    input: {
      ansible_inventory_sources: readonly string[]
      kube_servers: Hosts
      kube_addresses: Readonly<Record<string, string>>
    },
  ): Origin => ({
    identity,
    inventory: inventoryDigest(input.ansible_inventory_sources),
    addresses: input.kube_servers.map((host) => input.kube_addresses[host]!),
  }),
)

export const kubeBackupOriginProblem = pure(originProblem)
