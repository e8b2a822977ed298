import { pure } from 'tsplay'
import type { NodeObject } from 'tsplay/roles/kube_cluster/lib/types.js'

/** A line for each node: its name, whether it is Ready, its roles and its release. */
export const kubeNodeLines = pure(
  ({ kube_listed_nodes: nodes }: { kube_listed_nodes: readonly NodeObject[] }) =>
    nodes.map(({ metadata: { name, labels = {} }, status }) => {
      const isReady = status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True')
      const roles = Object.keys(labels).flatMap(
        (key) => /^node-role\.kubernetes\.io\/(.*)/.exec(key)?.[1] ?? [],
      )
      return [
        name,
        isReady ? 'Ready' : 'NotReady',
        roles.join(',') || 'agent',
        status.nodeInfo.kubeletVersion,
      ].join('  ')
    }),
)
