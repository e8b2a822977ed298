import { zoneWarnings } from 'tsplay/roles/kube_cluster/lib/quorum.js'

export interface ClusterPlan {
  readonly etcd: boolean
  /** How many servers store etcd's data. */
  readonly voters: number
  readonly is_new: boolean
  /** The zone of each of these servers. */
  readonly zones: readonly (string | null)[]
}

/** Problems of the cluster that the inventory describes. */
export function clusterProblems(cluster: ClusterPlan): readonly string[] {
  const { voters } = cluster
  return cluster.is_new && hasEvenQuorum(cluster)
    ? [`servers: ${evenQuorum(voters)}: use ${voters - 1} or ${voters + 1} servers`]
    : []
}

/** Warnings about the cluster. */
export function clusterWarnings(cluster: ClusterPlan): readonly string[] {
  const even = !cluster.is_new && hasEvenQuorum(cluster) ? [evenQuorum(cluster.voters)] : []
  return [...even, ...zoneWarnings(cluster.zones)]
}

const hasEvenQuorum = ({ etcd, voters }: ClusterPlan): boolean => etcd && voters % 2 === 0
const evenQuorum = (voters: number): string =>
  `etcd with ${voters} servers survives no more failures than with ${voters - 1}`
