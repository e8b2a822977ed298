import { hostList, type Reason, refusal } from 'tsplay/kit'
import { type InventoryHost, type ServerAnswer, viewCluster } from '../../cluster/cluster-view.js'
import { changesOf, type Request } from '../../state/request.js'
import { inventoryHosts } from '../../state/state.js'
import type { Cluster } from '../cluster.js'

export interface ResetRequest {
  readonly hosts: readonly InventoryHost[]
  /** The hosts to reset. */
  readonly wiped: readonly string[]
  /** The answers of the servers, by host. */
  readonly answers: ReadonlyMap<string, ServerAnswer>
  readonly externalDatabase: boolean
  /** The hosts on which the reset deletes volumes. */
  readonly withVolumes?: readonly string[] | undefined
}

/** Returns the reasons against a reset. `force` turns them into warnings. */
export function resetProblems({ spec, state }: Cluster, request: Request): Reason[] {
  if (!request.reset) return []
  const { foreign, ...reset } = request.reset
  const wiped = changesOf(request).map(({ host }) => host)
  const answers = new Map(state.answers.map((answer) => [answer.host, answer]))
  return [
    limitProblem({ hosts: inventoryHosts(spec, state), wiped, answers, ...reset }),
    foreign.length > 0 &&
      refusal(
        `${foreign.join(', ')}: a node of another cluster responds at this address`,
        'Correct the inventory',
      ),
  ].flatMap((problem) => problem || [])
}

/** Returns the harm that a reset of some hosts does to the rest of the cluster, or undefined if it does none. */
export function limitProblem(request: ResetRequest): Reason | undefined {
  const { hosts, wiped, answers, withVolumes = [] } = request
  const remaining = hosts.filter(({ name }) => !wiped.includes(name))
  if (remaining.length === 0) return undefined
  const servers = remaining.filter(({ server }) => server).map(({ name }) => name)
  const installed = hosts.filter(({ name, identity }) => wiped.includes(name) && identity?.joined !== false)
  const wipedServers = installed.filter(({ server }) => server).map(({ name }) => name)
  if (servers.length === 0)
    return wipedServers.length === 0 ? undefined : strandedProblem(wipedServers, request)

  const { answering, nodes } = viewCluster(
    new Map([...answers].filter(([host]) => servers.includes(host))),
    hosts,
  )
  if (answering.length === 0) {
    const needed = [...wipedServers, ...withVolumes.map((name) => `the volumes on ${name}`)]
    return needed.length === 0
      ? undefined
      : refusal(
          `none of ${hostList(servers, { isOrdered: true })} has a reachable API server, so it is unknown whether their cluster needs ${hostList(needed, { isOrdered: true })}`,
          { text: 'Find the cause', command: 'status' },
        )
  }
  const members = installed.map(({ name }) => name).filter((name) => nodes.some(({ host }) => host === name))
  return members.length === 0
    ? undefined
    : refusal(
        `${hostList(members, { isOrdered: true })}: still a node of the remaining cluster, which would keep it`,
        ...members.map((node) => ({
          text: `Remove ${node} from the cluster, and reset its host`,
          command: 'remove-node',
          options: { node },
        })),
      )
}

/** All servers are reset. Without their answer, each host outside the limit may be a node. */
function strandedProblem(
  servers: readonly string[],
  { hosts, wiped, answers, externalDatabase }: ResetRequest,
) {
  const { answering, nodes } = viewCluster(answers, hosts)
  const stranded =
    answering.length > 0
      ? nodes.filter(({ host }) => host === null || !wiped.includes(host)).map(({ name }) => name)
      : hosts.map(({ name }) => name).filter((name) => !wiped.includes(name))
  if (stranded.length === 0) return undefined
  const loss = externalDatabase ? 'removes the last API server' : 'destroys the datastore'
  return refusal(
    `a reset of ${hostList(servers, { isOrdered: true })} ${loss} of the nodes that --limit excludes: ${hostList(stranded, { isOrdered: true })}`,
    'To reset them too, leave out --limit',
  )
}
