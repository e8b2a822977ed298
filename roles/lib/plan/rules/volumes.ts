import { optionText, type Problem, type Reason, refusal, withCode, withDefaultCode } from 'tsplay/kit'
import { shortened } from '../../cluster/table.js'
import { type Change, changesOf, type Request } from '../../state/request.js'
import { leavingNodes } from '../../state/sites.js'
import type { Spec } from '../../state/spec.js'
import type { State } from '../../state/state.js'
import { describeVolume, isDiscarded, lossRefusal, lostVolumes, restoreCommand } from '../../volumes/loss.js'
import type { Volume } from '../../volumes/volumes.js'
import { sizeText } from '../../volumes/workplace.js'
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

const claimsOfMove = ({ volumes = [] }: State, names: readonly string[]): string[] =>
  names.map((name) => volumes.find((volume) => volume.name === name)?.claim ?? name)

/** Describes each move. Sizes and targets may change until the run. */
export const moveEstimates = ({ state }: Cluster): string[] =>
  (state.moves?.moves ?? []).map(
    ({ volumes, kib, from, to, stopsPods }) =>
      `${claimsOfMove(state, volumes).join(', ')} (${sizeText(kib)}): moves from ${from} to ${to}${stopsPods ? ', and its pod stops for a moment' : ''}`,
  )

/** Names the moving volumes in the step of the removal. */
export function withMoves({ state }: Cluster, request: Request): Request {
  const claims = (state.moves?.moves ?? []).flatMap(({ volumes }) => claimsOfMove(state, volumes)).sort()
  if (claims.length === 0) return request
  const note = `first moves ${shortened(claims, 4).join(', ')}`
  const noted = (change: Change): Change => (change.action === 'leave' ? { ...change, note } : change)
  return {
    ...request,
    phases: request.phases.map((phase) => ({ ...phase, changes: phase.changes.map(noted) })),
  }
}

/** Says what to do after the loss of volumes. */
export function lossWarnings(lost: readonly Volume[]): string[] {
  return [...Map.groupBy(lost, ({ backup }) => backup?.path)].map(([backup, volumes]) => {
    const advice = backup
      ? `To bring back their last copies, run ${restoreCommand(backup)}`
      : 'Delete their PVCs afterwards, or their pods stay Pending'
    return `these volumes are lost: ${volumes.map(describeVolume).join(', ')}. ${advice}`
  })
}

function unknownDiscards(volumes: State['volumes'], { discardClaims = [] }: Request): Reason[] {
  const unknown = discardClaims.filter((name) =>
    volumes?.every((volume) => !isDiscarded(volume, { discardClaims: [name] })),
  )
  return unknown.map((name) =>
    withCode(
      'wrong-option',
      refusal(`there is no volume ${name} to discard`, 'Name its PVC as NAMESPACE/PVC'),
    ),
  )
}

/** Returns the volumes that the request loses, and refuses those that the user has not discarded. */
export function volumeLosses(cluster: Cluster, request: Request): { lost: Volume[]; problems: Reason[] } {
  const { volumes = [], moves } = cluster.state
  const moved = new Set(moves?.moves.flatMap((move) => move.volumes))
  const removed = lostVolumes(
    request.beforeJoins ? onHosts(volumes) : volumes,
    emptiedNodes(cluster, request),
  ).filter(({ name }) => !moved.has(name))
  const { drained } = leavingNodes(request)
  const down = removed.flatMap(({ name, provisioned, nodes }) =>
    provisioned && !drained.includes(nodes[0]!) ? [[name, 'its node is not Ready']] : [],
  )
  const obstacles: Record<string, string> = { ...Object.fromEntries(down), ...moves?.obstacles }
  const replaced = replacements(cluster, request).map((change) => {
    const node = cluster.formerNode(change)!.name
    const cause = `${change.host} has no installation, and would replace the node ${node}, so `
    return { cause, lost: lostVolumes(onHosts(volumes), [node]), obstacles: undefined }
  })
  const losses = [{ cause: '', lost: removed, obstacles }, ...replaced]
  const refusals = losses.flatMap((loss) => {
    const kept = loss.lost.filter((volume) => !isDiscarded(volume, request))
    return kept.length > 0 ? lossRefusal(kept, loss.cause, loss.obstacles) : []
  })
  return {
    lost: losses.flatMap(({ lost }) => lost),
    problems: [...unknownDiscards(cluster.state.volumes, request), ...refusals],
  }
}

/** Refuses the losses of a repair that removes these nodes and joins the reinstalled hosts. No wait for a node changes them. */
export function repairLosses(
  spec: Spec,
  state: State,
  leaving: readonly string[],
  discardClaims: readonly string[] = [],
): Reason[] {
  const changes = [
    ...leaving.map((node): Change => ({ host: node, node, action: 'leave' })),
    ...spec.nodes.flatMap(({ host, spare }): Change[] => (spare ? [] : [{ host, action: 'join' }])),
  ]
  const request: Request = { phases: [{ name: 'leave', changes }], beforeJoins: true, discardClaims }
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
