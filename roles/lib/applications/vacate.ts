import type { z } from 'tsplay'
import { ModuleFailure } from 'tsplay'
import { fullName } from '../kubernetes/api/fields.js'
import type { Pod } from '../kubernetes/api/kinds.js'
import type { Client } from '../kubernetes/client.js'
import { evict, planEviction } from '../kubernetes/eviction.js'
import type { drainArgs } from '../kubernetes/node-args.js'
import { hasLabels } from '../kubernetes/selectors.js'
import { nextMove } from './order.js'
import * as packaged from './packaged.js'
import { readSnapshot, type Snapshot } from './read.js'
import { isLive, isReady, nodeOf, unreadyText, type Workload } from './workloads.js'

/** A node that goes down, with the options of its drain. Without a drain, only packaged pods move. */
export interface Vacated {
  readonly name: string
  readonly drain: z.output<typeof drainArgs> | null
}

/** An operator has this long to replace an evicted pod. */
export const operatorMs = 15_000

export const evictionOptions = (drain: Vacated['drain']) => ({
  ...{ force: true, ignore_daemonsets: true, delete_emptydir_data: true, disable_eviction: false },
  ...drain,
  terminate_grace_period: drain?.grace_period,
})

const selects = ({ drain }: Vacated, pod: Pod): boolean =>
  !drain?.pod_selector || hasLabels(pod, [drain.pod_selector])

/** A drain that kubectl will refuse must not have moved any pod. */
const isRefused = (node: Vacated, pods: readonly Pod[]): boolean =>
  planEviction(
    pods.filter((pod) => nodeOf(pod) === node.name && selects(node, pod)),
    evictionOptions(node.drain),
  ).obstacles.length > 0

/** Whether a pod leaves these nodes whose workload can stay available. */
export const movesReplica = (nodes: readonly Vacated[], { workloads }: Snapshot): boolean =>
  workloads.values().some(({ name, kind, pods }) => {
    const ready = pods.filter(isReady)
    const isPackaged = packaged.mayBePackaged(name)
    const isLeft = (node: Vacated): boolean =>
      (isPackaged || (node.drain !== null && ready.length > 1)) &&
      ready.some((pod) => nodeOf(pod) === node.name)
    return kind !== 'DaemonSet' && nodes.some(isLeft)
  })

/** Moves pods away from cordoned nodes until a drain can take the rest without an outage. */
export class Vacating {
  readonly #nodes: ReadonlyMap<string, Vacated>
  readonly #packaged = new Set<string>()
  /** The Deployments that run a second pod for these nodes. */
  readonly #doubled = new Set<string>()
  readonly #evicted = new Map<string | undefined, string>()
  #lastEviction = Date.now()

  constructor(
    readonly client: Client,
    nodes: readonly Vacated[],
    readonly batch: readonly string[],
    readonly before: Snapshot,
  ) {
    this.#nodes = new Map(
      nodes.map((node) => [node.name, isRefused(node, before.pods) ? { ...node, drain: null } : node]),
    )
  }

  /** The pods that were evicted, as `NAMESPACE/NAME`. */
  get evicted(): string[] {
    return [...this.#evicted.values()]
  }

  /** Whether a pod of a workload is on these nodes, and has to move. */
  #leaves(pod: Pod, workload: string): boolean {
    const node = this.#nodes.get(nodeOf(pod))
    return node !== undefined && (node.drain !== null || this.#packaged.has(workload)) && selects(node, pod)
  }

  /** Starts a second pod of each packaged Deployment whose only pod is here. */
  async doublePackaged(distribution: string): Promise<void> {
    const here = (name: string) =>
      this.before.workloads.get(name)?.pods.filter((pod) => isReady(pod) && this.#nodes.has(nodeOf(pod))) ??
      []
    if (
      ![...this.before.workloads.keys()].some((name) => packaged.mayBePackaged(name) && here(name).length > 0)
    )
      return
    for (const deployment of await packaged.readPackaged(this.client, distribution)) {
      const name = packaged.workloadName(deployment)
      if (!packaged.allowsSecondPod(deployment)) continue
      this.#packaged.add(name)
      if (!here(name).some((pod) => this.#leaves(pod, name))) continue
      if (packaged.isDoubled(deployment) || deployment.spec?.replicas === 1) this.#doubled.add(name)
      if (deployment.spec?.replicas === 1) await packaged.double(this.client, deployment)
    }
  }

  /** Gives the doubled Deployments their former size. Default: all of them. */
  async restoreSizes(names: readonly string[] = [...this.#doubled]): Promise<void> {
    await packaged.restoreSizes(this.client, names)
    for (const name of names) this.#doubled.delete(name)
  }

  /** Returns false if a budget refuses. The drain then retries, and reports the budget. */
  async #evict(pods: readonly Pod[]): Promise<boolean> {
    try {
      for (const pod of pods.filter(({ metadata }) => !this.#evicted.has(metadata.uid))) {
        await evict(this.client, pod, evictionOptions(this.#nodes.get(nodeOf(pod))!.drain))
        this.#evicted.set(pod.metadata.uid, fullName(pod))
        this.#lastEviction = Date.now()
      }
      return true
    } catch (error) {
      if (error instanceof ModuleFailure && error.fields.held) return false
      throw error
    }
  }

  /** Takes the next step for a workload, and returns whether the drain must still wait for it. */
  async #advance(workload: Workload, before: Workload): Promise<boolean> {
    const { name } = workload
    const own = (pods: readonly Pod[]) => pods.filter((pod) => this.#leaves(pod, name))
    const isDoubled = this.#doubled.has(name)
    const { evict, waits, isSafe } = nextMove(workload, {
      before,
      batch: this.batch,
      isTaken: (pod) => !this.#nodes.has(nodeOf(pod)) || this.#leaves(pod, name),
      isDoubled,
      isEarly: Date.now() - this.#lastEviction < operatorMs,
      now: Date.now(),
    })
    // A shared read may be older than the patch.
    if (isDoubled && workload.wanted === 1) return true
    if (waits)
      return (
        (await this.#evict(own(evict))) ||
        workload.pods.some((pod) => this.#evicted.has(pod.metadata.uid) && isLive(pod))
      )
    // The old pod goes first, because a Deployment that shrinks deletes its newest pod.
    if (isSafe && this.#packaged.has(name)) await this.#evict(own(workload.pods.filter(isLive)))
    if (isDoubled) await this.restoreSizes([name])
    return false
  }

  /** Takes one step for each workload, and describes those that must still wait. */
  async step({ workloads }: Snapshot): Promise<Map<string, string>> {
    const waiting = new Map<string, string>()
    for (const before of this.before.workloads.values()) {
      const workload = workloads.get(before.name)
      const isHere = workload?.pods.some((pod) => isReady(pod) && this.#leaves(pod, before.name))
      if (workload && isHere && workload.kind !== 'DaemonSet' && (await this.#advance(workload, before)))
        waiting.set(before.name, unreadyText(workload.pods.filter((pod) => !isReady(pod))))
    }
    return waiting
  }

  /** Reads the workloads again, and takes one step. @throws ModuleFailure */
  async next(): Promise<Map<string, string>> {
    return this.step(await readSnapshot(this.client))
  }
}
