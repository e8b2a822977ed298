import { pure } from 'tsplay'
import type { ClusterNode } from 'tsplay/roles/lib/cluster/cluster-view.js'
import type { HostState } from 'tsplay/roles/lib/state/state.js'

interface Removal {
  readonly nodes: readonly Pick<ClusterNode, 'host' | 'etcd' | 'ready' | 'voter'>[]
  readonly stop_first: boolean
}

interface State {
  readonly hosts: Readonly<Record<string, Pick<HostState, 'running'> | undefined>>
}

/** Whether all members of etcd vote. A node stays Ready for a while after its service has stopped. */
export const kubeMembersAreHealthy = pure(({ nodes }: Removal, { hosts }: State): boolean =>
  nodes.every(
    ({ host, etcd, ready, voter }) => !etcd || (ready && voter && host !== null && hosts[host]?.running),
  ),
)

/** Whether a leaving server runs until its member is removed, because etcd may need its vote. */
export const kubeHoldsServer = pure(
  (node: Pick<ClusterNode, 'etcd' | 'ready'> | null | undefined, removal: Removal, state: State): boolean =>
    node?.etcd === true && (!removal.stop_first || (node.ready && !kubeMembersAreHealthy(removal, state))),
)
