import { pure } from 'tsplay'
import type { NodeObject, TaskResult } from '../lib/types.js'

/** The nodes by name, as the API reported them to the role k3s_upgrade. */
export const k3sSeenNodes = pure(
  ({ k3s_upgrade_nodes: result }: { k3s_upgrade_nodes?: TaskResult }): Record<string, NodeObject> => {
    if (result?.rc !== 0) return {}
    const { items } = JSON.parse(result.stdout!) as { items: readonly NodeObject[] }
    return Object.fromEntries(items.map((node) => [node.metadata.name, node]))
  },
)
