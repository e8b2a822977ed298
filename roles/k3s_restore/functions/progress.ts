import { pure } from 'tsplay'
import { type InventoryHost, matchHosts, unidentifiedHosts } from 'tsplay/roles/lib/cluster/host-match.js'
import { cordonLabel } from 'tsplay/roles/lib/cluster/marks.js'
import { recordAnnotation } from 'tsplay/roles/lib/cluster/node-record.js'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import type { Lists } from 'tsplay/roles/lib/kubernetes/api/kinds.js'

/**
 * Parses the servers' records of their progress: `ID STAGE TIME`. The restored server goes through `begun` and `reset`; the
 * others record `aside` after moving their old data. A record with another ID is from an earlier restore, and is ignored.
 */
export const k3sRestoreProgress = pure(
  (id: string, servers: Hosts, hostvars: HostVars<{ k3s_restore_state?: TaskResult }>) => {
    const records = servers.flatMap((host) => {
      const [found, stage, began] = (hostvars[host]!.k3s_restore_state?.text ?? '').trim().split(' ')
      return found === id ? [[host, { stage, began }] as const] : []
    })
    // Without a record of the restored server, the restore begins again, and the others must follow it again.
    return Object.fromEntries(records.some(([, { stage }]) => stage !== 'aside') ? records : [])
  },
)

/**
 * Compares the Nodes of the restored data with the inventory.
 * @param hosts includes unreachable hosts, so that their Nodes are not taken for stale
 */
export const k3sRestoredNodes = pure(
  (
    listed: Lists | undefined,
    hosts: readonly InventoryHost[],
    hostvars: HostVars<{ k3s_restore_node_name?: string }>,
  ) => {
    const registered = (listed?.nodes ?? []).map(({ metadata, status }) => ({
      name: metadata.name,
      addresses: (status?.addresses ?? []).map(({ address }) => address),
      record: metadata.annotations?.[recordAnnotation],
      isCordoned: Boolean(metadata.labels?.[cordonLabel]),
    }))
    const restored = hosts.map((host): InventoryHost => {
      const node = hostvars[host.name]!.k3s_restore_node_name
      return node === undefined ? host : { ...host, identity: { node, machine: null, joined: true } }
    })
    const nodes = matchHosts(registered, restored)
    return {
      cordoned: nodes.filter(({ isCordoned }) => isCordoned).map(({ name }) => name),
      stale: nodes.filter(({ host }) => host === null).map(({ name }) => name),
      /** A host that was not read, and matches no Node, may be any of the stale Nodes. */
      is_certain: unidentifiedHosts(nodes, restored).length === 0,
    }
  },
)
