import { optionText, type Problem, type Reason, refusal, withDefaultCode } from 'tsplay/kit'
import { type Change, changesOf, type Request } from '../../state/request.js'
import type { Spec } from '../../state/spec.js'
import type { State } from '../../state/state.js'
import { describeVolume, lossRefusal, lostVolumes } from '../../volumes/loss.js'
import type { Volume } from '../../volumes/volumes.js'
import { type Cluster, clusterOf } from '../cluster.js'

/** Returns the nodes whose data goes away. A host whose Node was deleted has its volumes until it is wiped. A reset names them itself. */
function emptiedNodes({ state }: Cluster, request: Request): string[] {
  return (request.reset ? [] : changesOf(request)).flatMap(({ host, action, node }) => {
    const identity = state.hosts[host]?.identity
    return action === 'leave' ? node! : action === 'wipe' && identity?.joined ? identity.node : []
  })
}

/** Returns the joins of reinstalled hosts. They meet the node affinity of their former nodes, and have none of the data. */
const replacements = ({ formerNode }: Cluster, request: Request): Change[] =>
  changesOf(request).filter(formerNode)

export const needsVolumes = (cluster: Cluster, request: Request): boolean =>
  emptiedNodes(cluster, request).length + replacements(cluster, request).length > 0

/** Zonal disks do not depend on a host. */
const onHosts = (volumes: readonly Volume[]): Volume[] => volumes.filter(({ kind }) => kind !== 'zone')

/** Returns the volumes that the request loses, with the refusals that apply without `discardVolumes`. */
export function volumeLosses(cluster: Cluster, request: Request): { lost: Volume[]; problems: Reason[] } {
  const { volumes = [] } = cluster.state
  const removed = lostVolumes(
    request.beforeJoins ? onHosts(volumes) : volumes,
    emptiedNodes(cluster, request),
  )
  const replaced = replacements(cluster, request).map((change) => {
    const node = cluster.formerNode(change)!.name
    const cause = `${change.host} has no installation, and would replace the node ${node}, so `
    return { cause, lost: lostVolumes(onHosts(volumes), [node]) }
  })
  const losses = [{ cause: '', lost: removed }, ...replaced].filter(({ lost }) => lost.length > 0)
  return {
    lost: losses.flatMap(({ lost }) => lost),
    problems: request.discardVolumes ? [] : losses.map(({ cause, lost }) => lossRefusal(lost, cause)),
  }
}

/** Refuses the losses of a repair that removes these nodes and joins the reinstalled hosts. No wait for a node changes them. */
export function repairLosses(spec: Spec, state: State, leaving: readonly string[]): Reason[] {
  const changes = [
    ...leaving.map((node): Change => ({ host: node, node, action: 'leave' })),
    ...spec.nodes.flatMap(({ host, spare }): Change[] => (spare ? [] : [{ host, action: 'join' }])),
  ]
  const request: Request = { phases: [{ name: 'leave', changes }], beforeJoins: true }
  return withDefaultCode('volume-loss', volumeLosses(clusterOf(spec, state), request).problems)
}

/** Returns the risk for Longhorn's sharded volumes, whose nodes are unknown. */
export function unlocatedRisks(cluster: Cluster, request: Request): Problem[] {
  const unlocated = cluster.state.volumes?.filter((volume) => volume.unlocated)
  if (!unlocated?.length || !needsVolumes(cluster, request)) return []
  return [
    refusal(
      `these volumes have no replica, and may be sharded: ${unlocated.map(describeVolume).join(', ')}. tsplay cannot tell whether they survive`,
      'See kubectl get shards.longhorn.io -A, and first evict the nodes in Longhorn',
      ...(request.discardVolumes ? [] : [`Then add ${optionText('discard_volumes')}`]),
    ),
  ]
}
