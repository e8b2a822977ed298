import { pure } from 'tsplay'
import type { NodeObject } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Formats one line per node with its name, readiness, roles and release. */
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
