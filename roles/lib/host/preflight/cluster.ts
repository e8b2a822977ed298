import { zoneWarnings } from '../../cluster/quorum.js'

export interface ClusterPlan {
  readonly etcd: boolean
  /** The number of servers that run etcd. */
  readonly voters: number
  readonly is_new: boolean
  /** The zone of each etcd server. */
  readonly zones: readonly (string | null)[]
}

/** Returns the cluster-wide problems: a new cluster must not have an even number of etcd members. */
export function clusterProblems(cluster: ClusterPlan): readonly string[] {
  const { voters } = cluster
  return cluster.is_new && hasEvenQuorum(cluster)
    ? [`servers: ${evenQuorumWarning(voters)}: use ${voters - 1} or ${voters + 1} servers`]
    : []
}

/** Returns warnings about the number of etcd members and their distribution across zones. */
export function clusterWarnings(cluster: ClusterPlan): readonly string[] {
  const quorumWarnings = !cluster.is_new && hasEvenQuorum(cluster) ? [evenQuorumWarning(cluster.voters)] : []
  return [...quorumWarnings, ...zoneWarnings(cluster.zones)]
}

const hasEvenQuorum = ({ etcd, voters }: ClusterPlan): boolean => etcd && voters % 2 === 0
const evenQuorumWarning = (voters: number): string =>
  `etcd with ${voters} servers survives no more failures than with ${voters - 1}`
