import { hostList, type Reason, type Remedy, refusal, withCode } from 'tsplay/kit'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import { isReporting } from '../../state/assessment.js'
import { type Change, changesOf, type Request } from '../../state/request.js'
import type { Cluster } from '../cluster.js'

/** Returns the former nodes that the plan must wait for. A node stays Ready for a while after its host has gone down. */
export const awaitedNodes = ({ state, formerNode }: Cluster, request: Request): string[] =>
  changesOf(request)
    .flatMap((change) => formerNode(change) ?? [])
    .filter((node) => state.silenced === undefined && !node.member && !node.voter && isReporting(state, node))
    .map(({ name }) => name)

function namesake(host: string, node: ClusterNode, works: boolean): Reason {
  const remove: Remedy = {
    text: 'If that machine is gone, remove its node',
    command: 'remove-node',
    options: { node: `node/${node.name}` },
  }
  const cause = works
    ? `${host} is empty, but the node ${node.name} still works on another machine`
    : `${host} has the name of the node ${node.name}, but neither its address nor its place in the inventory`
  return withCode(
    'namesake',
    refusal(cause, `Correct the address of ${host}, or give it another host name`, remove),
  )
}

/** Refuses to give the name of another machine's node to an empty host. */
function nameProblems(cluster: Cluster, request: Request): Reason[] {
  const changes = changesOf(request)
  const awaited = awaitedNodes(cluster, request)
  return changes.flatMap(({ host, action }, at) => {
    const { condition, node } = cluster.machineOf(host) ?? {}
    if (action !== 'join' || !node || awaited.includes(node.name)) return []
    if (changes.slice(0, at).some((change) => change.action === 'leave' && change.node === node.name))
      return []
    const works = isReporting(cluster.state, node) || (node.voter && !node.member)
    return condition === 'namesake' || (condition === 'reinstalled' && works)
      ? namesake(host, node, works)
      : []
  })
}

/** Refuses to create a cluster while a server that was not read may have one. */
function creationProblems({ assessment, specOf }: Cluster, changes: readonly Change[]): Reason[] {
  const creator = changes.find(({ host, action }) => action === 'create' && specOf(host)?.etcd)
  const unread = assessment.machines.flatMap(({ host, server, condition }) =>
    server && condition === 'unread' ? host : [],
  )
  if (creator === undefined || unread.length === 0) return []
  return [
    withCode(
      'second-cluster',
      refusal(
        `${creator.host} is empty, and would create a second cluster if ${hostList(unread)} has one`,
        'Make all servers reachable, or list only those that exist',
      ),
    ),
  ]
}

function splitProblems({ machineOf, state }: Cluster, changes: readonly Change[]): Reason[] {
  const split = new Set(
    changes.map(({ host }) => host).filter((host) => machineOf(host)?.condition === 'split'),
  )
  if (split.size === 0) return []
  return [
    withCode(
      'split',
      refusal(
        `${hostList([...split])} has the data of another cluster than ${state.answers[0]!.host}, with the same CA`,
        {
          text: 'Choose one of them',
          command: 'status',
        },
      ),
    ),
  ]
}

function lostQuorumProblems({ assessment: { needsRestore, members } }: Cluster): Reason[] {
  if (!needsRestore) return []
  const gone = members!.flatMap(({ name, isGone }) => (isGone ? name : []))
  return [
    withCode(
      'quorum',
      refusal(`etcd has no quorum without ${hostList(gone)}, whose hosts are empty or not in the inventory`, {
        text: 'Get the command that restores the cluster',
        command: 'status',
      }),
    ),
  ]
}

/** Refuses the hosts that cannot become members of this cluster. */
export function joinProblems(cluster: Cluster, request: Request): Reason[] {
  if (!request.converges) return []
  const changes = changesOf(request).filter(({ action }) => action !== 'leave' && action !== 'wipe')
  return [
    ...lostQuorumProblems(cluster),
    ...creationProblems(cluster, changes),
    ...splitProblems(cluster, changes),
    ...nameProblems(cluster, request),
  ]
}

/** Names the data that a removed server gives up when it joins again. */
export const rejoinLosses = ({ machineOf, nodeName, spec }: Cluster, request: Request): string[] =>
  changesOf(request)
    .filter(({ host, action }) => action === 'join' && machineOf(host)?.condition === 'expelled')
    .map(
      (change) =>
        `${nodeName(change)} is no longer a member of etcd, so its own etcd data is ${spec.distribution === 'k3s' ? 'moved to server/db.removed-TIME' : 'deleted'}`,
    )
