import { pure } from 'tsplay'
import type { Identity } from 'tsplay/roles/kube_cluster/lib/identity.js'
import { inventoryDigest } from 'tsplay/roles/kube_cluster/lib/inventory-digest.js'
import type { Hosts } from 'tsplay/roles/kube_cluster/lib/types.js'
import { type Origin, originProblem } from '../lib/origin.js'
import { stagingName } from '../lib/pruning.js'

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
