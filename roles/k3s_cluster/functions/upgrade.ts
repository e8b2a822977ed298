import { pure } from 'tsplay'
import type { NodeObject, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** The nodes by name, as the API reported them to the role k3s_upgrade. */
export const k3sSeenNodes = pure(
  ({ kube_node_list: result }: { kube_node_list?: TaskResult }): Record<string, NodeObject> => {
    if (result?.rc !== 0) return {}
    const { items } = JSON.parse(result.stdout!) as { items: readonly NodeObject[] }
    return Object.fromEntries(items.map((node) => [node.metadata.name, node]))
  },
)
