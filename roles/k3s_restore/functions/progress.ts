import { pure } from 'tsplay'
import { cordonLabel } from 'tsplay/roles/kube_cluster/lib/marks.js'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/**
 * Parses the servers' records of their progress: `ID STAGE TIME`. The restored server goes through `begun` and `reset`; the
 * others record `aside` after moving their old data. A record with another ID is from an earlier restore, and is ignored.
 */
export const k3sRestoreProgress = pure(
  (id: string, servers: Hosts, hostvars: HostVars<{ k3s_restore_state?: TaskResult }>) =>
    Object.fromEntries(
      servers.flatMap((host) => {
        const [found, stage, began] = (hostvars[host]!.k3s_restore_state?.text ?? '').trim().split(' ')
        return found === id ? [[host, { stage, began }] as const] : []
      }),
    ),
)

interface NodeList {
  readonly items: readonly { readonly metadata: { name: string; labels?: Record<string, string> } }[]
}

/**
 * Compares the Nodes of the restored data with the inventory.
 * @param hosts includes unreachable hosts, so that their Nodes are not taken for stale
 */
export const k3sRestoredNodes = pure(
  (listed: TaskResult | undefined, hosts: Hosts, hostvars: HostVars<{ k3s_restore_node_name?: string }>) => {
    const nodes = (JSON.parse(listed?.stdout || '{"items":[]}') as NodeList).items.map(
      (node) => node.metadata,
    )
    const names = nodes.map(({ name }) => name)
    const expected = new Set(hosts.map((host) => hostvars[host]!.k3s_restore_node_name ?? host.toLowerCase()))
    const unread = hosts.filter((host) => hostvars[host]!.k3s_restore_node_name === undefined)
    return {
      cordoned: nodes.filter(({ labels }) => labels?.[cordonLabel]).map(({ name }) => name),
      stale: names.filter((name) => !expected.has(name)),
      /** A host that was not read, and has no Node of its name, may be any of the stale Nodes. */
      is_certain: unread.every((host) => names.includes(host.toLowerCase())),
    }
  },
)
