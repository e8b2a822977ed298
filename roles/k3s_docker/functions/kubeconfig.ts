import { pure } from 'tsplay'
import { fromYaml } from 'tsplay/kit'
import { identityOf, type Kubeconfig, removeCluster } from 'tsplay/roles/lib/access/kubeconfig.js'
import { inventoryDigest } from 'tsplay/roles/lib/cluster/inventory-digest.js'
import type { TaskResult } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the kubeconfig without this cluster's entries, or null if it has none of them. */
export const k3sDockerOtherContexts = pure(
  (input: {
    k3s_kubeconfig_old: Kubeconfig
    k3s_docker_context: string
    k3s_docker_admin?: TaskResult
    ansible_inventory_sources?: readonly string[]
  }): Kubeconfig | null => {
    const { k3s_docker_admin: admin } = input
    return removeCluster(input.k3s_kubeconfig_old, {
      name: input.k3s_docker_context,
      identity: admin?.rc === 0 ? identityOf((fromYaml(admin.stdout) ?? {}) as Kubeconfig) : null,
      inventory: inventoryDigest(input.ansible_inventory_sources ?? []),
    })
  },
)
