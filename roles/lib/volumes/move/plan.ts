import type { ProbeHost } from 'tsplay'
import { sumBy } from 'tsplay/kit'
import { fullName, staysOnNode } from '../../kubernetes/api/fields.js'
import { type Look, lookAtNodes, sendingObstacle } from '../copy/look.js'
import { type Discards, isDiscarded } from '../loss.js'
import { type Load, Placer } from '../place/choose.js'
import { ephemeralClaims, type Group, groupsOf, overlapping } from '../place/groups.js'
import { readSurvey, type Storage, type Survey } from '../place/survey.js'
import type { Place } from '../provisioned.js'
import type { Volume } from '../volumes.js'
import type { Workplace } from '../workplace.js'

export interface MoveRequest extends Discards {
  /** All nodes that leave. */
  readonly leaving: readonly string[]
  /** Those of them that work, and so can give their volumes away. */
  readonly drained: readonly string[]
}

export interface Move extends Load {
  readonly from: string
  readonly to: Place
}

/** What the plan knows of the moves. */
export interface MovePlan {
  readonly moves: readonly {
    /** The names of the PVs. */
    readonly volumes: readonly string[]
    readonly from: string
    readonly to: string
    readonly kib: number
    readonly stopsPods: boolean
    readonly workloads: readonly string[]
  }[]
  /** Why a volume cannot move, by the name of its PV. */
  readonly obstacles: Readonly<Record<string, string>>
}

/** Returns the volumes that a removal tries to move. */
export const movableVolumes = <V extends Volume>(volumes: readonly V[], request: MoveRequest): V[] =>
  volumes.filter(
    (volume) =>
      volume.provisioned &&
      volume.nodes.length === 1 &&
      request.drained.includes(volume.nodes[0]!) &&
      !isDiscarded(volume, request),
  )

/** Says why a group cannot leave its node, whatever the target. */
function sourceObstacle({ volumes, pods, templates }: Group, look: Look | undefined): string | undefined {
  const [node] = volumes[0]!.nodes
  if (!look) return `the host of ${node} is not reachable, or not in the inventory`
  const paths = volumes.map(({ path }) => path!)
  const obstacle = sendingObstacle(node!, paths, look)
  if (obstacle) return obstacle
  const bound = pods.find(staysOnNode) ?? templates.find(({ spec }) => spec?.nodeName)
  return bound && `the pod of ${fullName(bound)} belongs to ${node}`
}

/**
 * Decides where each group goes. The largest chooses first.
 * @param looks those of the sources have the sizes
 */
export function chooseMoves(
  workplace: Pick<Workplace, 'sites' | 'reserve'>,
  survey: Survey,
  looks: ReadonlyMap<string, Look>,
  request: MoveRequest,
): { moves: Move[]; obstacles: Record<string, string> } {
  const obstacles: Record<string, string> = {}
  const [ephemeral, shared] = [ephemeralClaims(survey.pods), overlapping(survey.volumes)]
  const volumes = movableVolumes(survey.volumes, request).filter(({ name, claim }) => {
    if (ephemeral.has(claim!)) obstacles[name] = 'it is ephemeral, and ends with its pod'
    if (shared.has(name)) obstacles[name] = 'another PV has the same directory, or a part of it'
    return !obstacles[name]
  })
  const refuse = (group: Group, reason: string): [] => {
    for (const { name } of group.volumes) obstacles[name] = reason
    return []
  }
  const loads = [...Map.groupBy(volumes, ({ nodes }) => nodes[0]!)]
    .flatMap(([from, own]) =>
      groupsOf(own, survey).flatMap((group) => {
        const look = looks.get(from)
        const obstacle = sourceObstacle(group, look)
        if (obstacle) return refuse(group, obstacle)
        return {
          ...group,
          from,
          machine: look!.machine,
          kib: sumBy(group.volumes, ({ path }) => look!.found.get(path!)!.kib),
        }
      }),
    )
    .sort((a, b) => b.kib - a.kib)
  const placer = new Placer(workplace, survey, looks, loads)
  const moves = loads.flatMap((load) => {
    const to = placer.choose(load, request.leaving)
    return typeof to === 'string' ? refuse(load, to) : { ...load, to }
  })
  return { moves, obstacles }
}

/** Reads the pods and the hosts, and chooses the moves. @throws ModuleFailure */
export async function planMoves(
  workplace: Workplace<ProbeHost>,
  storage: Storage,
  request: MoveRequest,
): Promise<ReturnType<typeof chooseMoves>> {
  const paths = movableVolumes(storage.volumes, request).map(({ path }) => path!)
  if (paths.length === 0) return { moves: [], obstacles: {} }
  const others = workplace.sites.flatMap(({ node }) => (request.leaving.includes(node) ? [] : node))
  const [survey, sources, targets] = await Promise.all([
    readSurvey(workplace.client, storage),
    lookAtNodes(workplace, request.drained, paths, true),
    lookAtNodes(workplace, others, paths),
  ])
  return chooseMoves(workplace, survey, new Map([...sources, ...targets]), request)
}

export const summaryOfMoves = ({ moves, obstacles }: ReturnType<typeof chooseMoves>): MovePlan => ({
  moves: moves.map(({ volumes, from, to, kib, pods, workloads }) => ({
    volumes: volumes.map(({ name }) => name),
    from,
    to: to.node,
    kib,
    stopsPods: pods.length > 0,
    workloads,
  })),
  obstacles,
})
