import { commandText, type Reason, withCode, wrongSetting } from 'tsplay/kit'
import type { ClusterNode } from '../cluster/cluster-view.js'
import type { InventoryHost } from '../cluster/host-match.js'
import { type Login, readRecord } from '../cluster/node-record.js'
import { doubtfulHosts, doubtText } from '../state/skip/doubt.js'
import { unfinishedRemovals } from './unfinished.js'

export interface DepartureRequest {
  readonly nodes: readonly ClusterNode[]
  readonly hosts: readonly InventoryHost[]
  /** `cluster_context` */
  readonly cluster: string
  readonly prune: boolean
  /** The hosts of `--limit`, or null. */
  readonly limit: readonly string[] | null
  /** The hosts beyond the size of their pool. */
  readonly surplus: readonly string[]
  /** The ConfigMap of an earlier removal, as JSON. */
  readonly leaving?: string
}

/** A node whose line was deleted. */
export interface Departed extends Pick<ClusterNode, 'name' | 'server' | 'ready' | 'machine'> {
  readonly login: Login | null
  /** Set if an earlier run has deleted the Node, and has not finished. */
  readonly deleted?: true
}

export interface Departures {
  /** The nodes to remove. Those that are not Ready leave before any other change, because they block etcd and the skew rule. */
  readonly departed: readonly Departed[]
  /** The hosts that leave their pool. */
  readonly surplus: readonly string[]
  /** The nodes without a host that still need the cluster's network while the others change. */
  readonly unlisted: readonly Pick<ClusterNode, 'name' | 'server' | 'addresses'>[]
  readonly warnings: readonly string[]
  readonly problems: readonly Reason[]
}

const names = (nodes: readonly { readonly name: string }[]): string =>
  nodes.map(({ name }) => name).join(', ')

/** An inventory with a wrong address of its only server matches another cluster, and would remove all of its nodes. */
function clusterProblems({ nodes, cluster }: DepartureRequest): Reason[] {
  const recorded = nodes.flatMap(({ server, record }) => (server && readRecord(record)?.cluster) || [])
  return recorded.length === 0 || recorded.includes(cluster)
    ? []
    : [
        withCode(
          'wrong-setting',
          wrongSetting(
            { setting: 'cluster_context', path: [cluster] },
            `the servers belong to the cluster ${recorded[0]}, but the inventory is for ${cluster} (cluster_context)`,
            'To rename the cluster, run the playbook cluster.yaml once',
            {
              text: 'Otherwise correct the addresses of the servers, or the name',
              lines: [`cluster_context: ${recorded[0]}`],
            },
          ),
        ),
      ]
}

/** Decides which nodes leave. Only a node with a record was joined or adopted by tsplay. */
export function planDepartures(request: DepartureRequest): Departures {
  const { nodes, hosts, prune, limit } = request
  const unlisted = nodes.filter(({ host }) => host === null)
  const ours = unlisted.filter(({ record }) => readRecord(record) !== undefined)
  const foreign = unlisted.filter((node) => !ours.includes(node))
  const leaving = prune && limit === null ? ours : []
  const surplus = request.surplus.filter((host) => nodes.some((node) => node.host === host))
  const outside = surplus.filter((host) => limit !== null && !limit.includes(host))
  const unread = doubtfulHosts(nodes, hosts)
  const doubt = (found: readonly ClusterNode[]) =>
    doubtText(
      found.map(({ name }) => name),
      unread,
    )
  const advice = limit === null ? 'add --prune' : 'add --prune, and run without --limit'
  const strays = [
    ours.length > leaving.length &&
      `no longer in the inventory: ${names(ours)}. To remove these nodes, ${advice}`,
    foreign.length > 0 &&
      `left alone, because tsplay did not join or adopt them: ${names(foreign)}. ${commandText('remove-node')} removes such a node`,
  ]
  const warnings = [
    ...(unread.length > 0 ? [doubt(unlisted)] : strays),
    outside.length > 0 && `beyond the size of their pool, but outside --limit: ${outside.join(', ')}`,
  ]
  const problems = [
    ...clusterProblems(request),
    ...(unread.length > 0 && leaving.length > 0
      ? [`${doubt(leaving)}: make it reachable, or run without --prune`]
      : []),
  ]
  const unfinished = prune && limit === null ? unfinishedRemovals(request.leaving ?? '', nodes, hosts) : []
  return {
    departed: [
      ...leaving.map(({ name, server, ready, machine = null, record }) => ({
        name,
        server,
        ready,
        machine,
        login: readRecord(record)!.login,
      })),
      ...unfinished.map((node): Departed => ({ ...node, ready: false, deleted: true })),
    ],
    surplus: surplus.filter((host) => !outside.includes(host)).reverse(),
    unlisted: unlisted
      .filter((node) => node.ready || !leaving.includes(node))
      .map(({ name, server, addresses }) => ({ name, server, addresses })),
    warnings: warnings.filter((text) => text !== false),
    problems,
  }
}
