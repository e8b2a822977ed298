import { hostList } from 'tsplay/kit'
import { nodeOf } from '../../applications/workloads.js'
import { readinessOf, taintText } from '../../kubernetes/api/fields.js'
import type { Pod, Term } from '../../kubernetes/api/kinds.js'
import { type Look, roomOn } from '../copy/look.js'
import { type Place, pinOf } from '../provisioned.js'
import { type Site, sizeText, type Workplace } from '../workplace.js'
import { type Candidate, unfitReason } from './fit.js'
import type { Group } from './groups.js'
import type { Survey } from './survey.js'

/** A group that needs a node. */
export interface Load extends Group {
  readonly kib: number
  /** `uname -m` of the node that has written it. */
  readonly machine: string
}

interface Target extends Candidate {
  readonly site: Site
  readonly isReady: boolean
  readonly isCordoned: boolean
  /** The KiB that it gets, by mount point. */
  readonly planned: Map<string, number>
  /** The workload of each of its pods. */
  readonly workloads: string[]
}

const architecture = 'kubernetes.io/arch'

/** Chooses nodes for groups of volumes, one after the other. Each choice counts for the next ones. */
export class Placer {
  readonly #targets: Target[]
  readonly #pinned: Map<string, readonly Term[]>

  /**
   * @param looks what the nodes have at the paths of the loads
   * @param loads all groups that are going to move
   */
  constructor(
    readonly workplace: Pick<Workplace, 'sites' | 'reserve'>,
    readonly survey: Survey,
    readonly looks: ReadonlyMap<string, Look>,
    loads: readonly Group[],
  ) {
    const moving = new Set(loads.flatMap(({ pods }) => pods))
    const staying = (pods: readonly Pod[]) => pods.filter((pod) => !moving.has(pod))
    const pods = Map.groupBy(staying(survey.pods), nodeOf)
    const replicas = Map.groupBy(
      survey.workloads.values().flatMap(({ name, pods: own }) => staying(own).map((pod) => ({ name, pod }))),
      ({ pod }) => nodeOf(pod),
    )
    const nodes = new Map(survey.nodes.map((node) => [node.metadata.name, node]))
    const labelsByMachine = new Map(
      survey.nodes.map(({ metadata }) => [looks.get(metadata.name)?.machine, metadata.labels]),
    )
    const architectureOf = ({ node }: Site) => ({
      [architecture]: labelsByMachine.get(looks.get(node)?.machine)?.[architecture] ?? '',
    })
    this.#targets = workplace.sites.map((site) => {
      const node = site.arriving ? undefined : nodes.get(site.node)
      return {
        site,
        name: site.node,
        labels: site.arriving
          ? { ...architectureOf(site), ...site.arriving.labels }
          : (node?.metadata.labels ?? {}),
        taints: site.arriving?.taints ?? (node?.spec?.taints ?? []).map(taintText),
        allocatable: node?.status?.allocatable,
        isReady:
          site.arriving !== undefined ||
          (node !== undefined && readinessOf(node) === 'True' && site.state !== 'empty'),
        isCordoned: node?.spec?.unschedulable === true,
        pods: pods.get(site.node) ?? [],
        planned: new Map(),
        workloads: (replicas.get(site.node) ?? []).map(({ name }) => name),
      }
    })
    const moved = new Set(loads.flatMap(({ volumes }) => volumes.map(({ name }) => name)))
    this.#pinned = new Map(
      survey.volumes.flatMap(({ name, claim, released, manifest }) => {
        const terms = manifest.spec.nodeAffinity?.required?.nodeSelectorTerms
        return terms && claim && !released && !moved.has(name) ? [[claim, terms]] : []
      }),
    )
  }

  #diskOf = ({ name }: Target, { volumes }: Group) => this.looks.get(name)?.found.get(volumes[0]!.path!)?.disk

  /** Says why a node cannot hold the files of a load. */
  #storageObstacle(target: Target, load: Load): string | undefined {
    const look = this.looks.get(target.name)
    if (!target.isReady) return 'is not Ready'
    if (!look) return 'is not reachable, or not in this run'
    if (look.lacks) return `lacks ${look.lacks}`
    if (look.machine !== load.machine) return `has the architecture ${look.machine}, not ${load.machine}`
    const disk = this.#diskOf(target, load)
    const room = roomOn(disk, this.workplace.reserve) - (target.planned.get(disk?.mount ?? '') ?? 0)
    return room > load.kib ? undefined : `has ${room > 0 ? `only ${sizeText(room)}` : 'no room'} to spare`
  }

  #obstacle(target: Target, load: Load, staying: readonly Target[]): string | undefined {
    if (target.isReady && target.isCordoned) return 'is cordoned'
    // An unfinished move may have left a copy, which the next run removes first.
    const isLeftOver = (name: string): boolean =>
      this.survey.records.some(
        ({ from, to, volumes }) =>
          [from, to.node].includes(target.name) && volumes.some(({ metadata }) => metadata.name === name),
      )
    const taken = load.volumes.find(
      ({ name, path }) =>
        this.looks.get(target.name)?.found.get(path!)?.kind === 'filled' && !isLeftOver(name),
    )
    const unlabelled = load.volumes
      .map(({ manifest }) => pinOf(manifest)!.key)
      .find((key) => !target.labels[key])
    return (
      this.#storageObstacle(target, load) ??
      (taken && `has a directory ${taken.path} already`) ??
      (unlabelled && `lacks the label ${unlabelled}`) ??
      unfitReason(tenantsOf(load), target, staying, this.#pinned)
    )
  }

  #take(target: Target, load: Load): Place {
    const mount = this.#diskOf(target, load)!.mount
    target.planned.set(mount, (target.planned.get(mount) ?? 0) + load.kib)
    target.pods.push(...tenantsOf(load))
    target.workloads.push(...load.workloads)
    return placeOf(target.name, target.labels, load)
  }

  /** Keeps a load on its node. Returns the reason if that cannot hold it. */
  keep(load: Load, node: string): Place | string {
    const target = this.#targets.find(({ name }) => name === node)!
    const obstacle = this.#storageObstacle(target, load)
    return obstacle ? `${node} ${obstacle}` : this.#take(target, load)
  }

  /**
   * Returns the best node, or the reason for each if none suits. It keeps replicas apart, and then prefers a successor, the pool of
   * the former node, and the node that has got the least.
   */
  choose(load: Load, leaving: readonly string[]): Place | string {
    const staying = this.#targets.filter(({ name }) => !leaving.includes(name))
    const byObstacle = Map.groupBy(staying, (target) => this.#obstacle(target, load, staying) ?? '')
    const former = this.workplace.sites.find(({ node }) => node === load.volumes[0]!.nodes[0])?.groups ?? []
    const rankOf = ({ site, workloads, planned }: Target): number[] => [
      workloads.filter((name) => load.workloads.includes(name)).length,
      site.isSuccessor ? 0 : 1,
      -site.groups.filter((group) => former.includes(group)).length,
      planned.values().reduce((sum, kib) => sum + kib, 0),
    ]
    const [best] = (byObstacle.get('') ?? [])
      .map((target) => ({ target, rank: rankOf(target) }))
      .sort((a, b) => a.rank.map((value, at) => value - b.rank[at]!).find(Boolean) ?? 0)
    if (best) return this.#take(best.target, load)
    const reasons = [...byObstacle].map(
      ([obstacle, targets]) =>
        `${hostList(
          targets.map(({ name }) => name),
          { noun: 'node' },
        )} ${obstacle}`,
    )
    return reasons.length > 0 ? `no node suits (${reasons.join('; ')})` : 'no other node stays'
  }
}

const tenantsOf = ({ pods, templates }: Group): readonly Pod[] => (pods.length > 0 ? pods : templates)

/** Keeps only the labels that the PVs of a group need. */
export const placeOf = (
  node: string,
  labels: Place['labels'],
  { volumes }: Pick<Group, 'volumes'>,
): Place => ({
  node,
  labels: Object.fromEntries(
    volumes.map(({ manifest }) => pinOf(manifest)!.key).map((key) => [key, labels[key] ?? node]),
  ),
})
