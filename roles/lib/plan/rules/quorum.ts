import { type Reason, refusal, withCode } from 'tsplay/kit'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import { removalProblem } from '../../cluster/quorum.js'
import { changesOf, type Request } from '../../state/request.js'
import type { Cluster } from '../cluster.js'
import { membershipByTurn } from '../members.js'
import type { Batch } from '../turns.js'

function needsMembers(step: string, lost: readonly ClusterNode[]): Reason {
  const names = lost.map(({ name }) => name)
  return withCode(
    'member-down',
    refusal(`${step} now: etcd also needs ${names.join(', ')}, which is not Ready or does not vote yet`, {
      text: 'Start it, or remove it',
      command: 'remove-node',
      options: { node: names.join(',') },
    }),
  )
}

/** Refuses to stop or to add an etcd member while another is lost, unless an earlier turn starts or removes that one. */
export function restartProblems(cluster: Cluster, batches: readonly Batch[]): Reason[] {
  const byTurn = membershipByTurn(cluster, batches)
  const planned = new Set([...byTurn.keys()].map(({ host }) => host))
  for (const [{ host, node, action, quorum }, { lost }] of byTurn) {
    if (quorum && lost.length > 0) return [needsMembers(`${node} cannot be stopped`, lost)]
    // The check before the hosts are prepared does not know yet which of them start.
    const absent = lost.filter((member) => !planned.has(member.host ?? ''))
    if (action === 'join' && cluster.specOf(host)?.etcd && absent.length > 0)
      return [needsMembers(`${node} cannot join`, absent)]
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
        withCode(
          'stopped',
          refusal(`k3s does not run on ${stopped}, which could not start with a new token`, {
            text: 'Start it first',
            command: 'start',
          }),
        ),
      ]
    : []
}
