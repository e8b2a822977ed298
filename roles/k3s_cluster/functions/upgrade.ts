import { pure } from 'tsplay'
import type { NodeObject, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Returns the nodes that the k3s_upgrade role read from the API, keyed by name. */
export const k3sSeenNodes = pure(
  ({ kube_node_list: result }: { kube_node_list?: TaskResult }): Record<string, NodeObject> => {
    if (result?.rc !== 0) return {}
    const { items } = JSON.parse(result.stdout!) as { items: readonly NodeObject[] }
    return Object.fromEntries(items.map((node) => [node.metadata.name, node]))
  },
)
