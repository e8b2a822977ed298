import type { ClusterInfo } from '../cluster/types.js'

/** The answer of a server, with the name of its own node. */
export interface Report {
  readonly node: string | undefined
  readonly nodes: NonNullable<ClusterInfo['nodes']>
}

const hasMember = ({ nodes }: Report, { node }: Report): boolean =>
  nodes.some(({ name, etcd }) => etcd && name === node)

const hasRecords = ({ nodes }: Report): boolean => nodes.some(({ record }) => record)

/**
 * Whether a server answers for a cluster that the other one has left behind. Servers that return after a restore still
 * count the restored server as their member. A server that returns after its removal can start an empty cluster.
 */
export const isSuperseded = (report: Report, other: Report): boolean =>
  hasMember(report, report) &&
  hasMember(other, other) &&
  !hasMember(other, report) &&
  (hasRecords(report) === hasRecords(other) ? hasMember(report, other) : hasRecords(other))
