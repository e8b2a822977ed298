import { type Reason, refusal } from 'tsplay/kit'
import { removalProblem } from 'tsplay/roles/kube_cluster/lib/quorum.js'
import { changesOf, type Request } from 'tsplay/roles/kube_state/lib/request.js'
import type { Cluster } from '../cluster.js'
import { type Batch, startsNode } from '../turns.js'

/** Refuses to stop a working etcd member while another is lost, unless an earlier turn starts or removes that one. */
export function restartProblems({ lostMembers }: Cluster, batches: readonly Batch[]): Reason[] {
  let lost = lostMembers
  for (const { host, node, quorum, change } of batches.flatMap(({ turns }) => turns)) {
    if (quorum && lost.length > 0)
      return [
        refusal(
          `${node} cannot be stopped now: etcd also needs ${lost.map(({ name }) => name).join(', ')}, which is not Ready or does not vote yet`,
          { text: 'Start it, or remove it', command: 'remove-node', options: { node: lost[0]!.name } },
        ),
      ]
    if (change.action === 'leave') lost = lost.filter(({ name }) => name !== node)
    else if (startsNode(change)) lost = lost.filter((member) => member.host !== host)
  }
  return []
}

/** Refuses a removal after which etcd has no quorum or, without `force`, an unhealthy member. */
export function removalProblems({ state }: Cluster, request: Request): Reason[] {
  const leaving = new Set(changesOf(request).flatMap(({ action, node }) => (action === 'leave' ? node! : [])))
  if (!state.nodes.some(({ name, etcd }) => etcd && leaving.has(name))) return []
  const problem = removalProblem(
    state.nodes.filter(({ name }) => !leaving.has(name)),
    request.force === true,
  )
  return problem === undefined ? [] : [problem]
}

/** Refuses a new token while a member is stopped. That member would keep data that only the old token opens. */
export function newTokenProblems({ hosts }: Cluster['state'], members: readonly string[]): Reason[] {
  const stopped = members.filter((host) => !hosts[host]?.running).join(', ')
  return stopped
    ? [
        refusal(`k3s does not run on ${stopped}, which could not start with a new token`, {
          text: 'Start it first',
          command: 'start',
        }),
      ]
    : []
}
