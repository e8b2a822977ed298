import type { Pod } from '../kubernetes/api/kinds.js'
import { isLive, isReady, isUnschedulable, nodeOf, unreadyText, type Workloads } from './workloads.js'

/** How many ready pods a workload must have again. */
export interface Expectation {
  readonly name: string
  readonly ready: number
  /** The containers that ran on the nodes. After a reboot, the API shows them as ready until the kubelet reports. */
  readonly containers: readonly string[]
}

const containersOf = ({ status }: Pod): string[] =>
  (status?.containerStatuses ?? []).flatMap(({ containerID }) => containerID ?? [])

/**
 * Returns the ready pods of the workloads that have one on these nodes.
 * @param areRemoved whether the nodes leave, and their DaemonSet pods with them
 */
export const expectationsOf = (
  workloads: Workloads,
  nodes: readonly string[],
  areRemoved: boolean,
): Expectation[] =>
  [...workloads.values()].flatMap(({ name, kind, pods }) => {
    const ready = pods.filter(isReady)
    const here = ready.filter((pod) => nodes.includes(nodeOf(pod)))
    return here.length === 0 || (areRemoved && kind === 'DaemonSet')
      ? []
      : { name, ready: ready.length, containers: here.flatMap(containersOf) }
  })

/** A workload that has fewer ready pods than it should. */
export interface Shortfall {
  readonly name: string
  /** Names the workload, its pods and their reasons. */
  readonly text: string
  /** Whether only pods are missing that no node fits. */
  readonly lacksNode: boolean
}

export interface Judgement {
  /** Whether the former containers have ended. */
  readonly hasRebooted: boolean
  /** Whether a controller that does not tell its size may still create pods. */
  readonly isEarly: boolean
}

/** Returns the workloads that have neither their former ready pods, nor as many as they now want. */
export const shortfallsOf = (
  expectations: readonly Expectation[],
  workloads: Workloads,
  { hasRebooted, isEarly }: Judgement,
): Shortfall[] =>
  expectations.flatMap(({ name, ready: former, containers }) => {
    const { wanted, pods = [] } = workloads.get(name) ?? {}
    const live = pods.filter(isLive)
    const isStale = (pod: Pod): boolean =>
      hasRebooted && containersOf(pod).some((id) => containers.includes(id))
    const missing = live.filter((pod) => !isReady(pod) || isStale(pod))
    // A Deployment or a StatefulSet that tells no size was deleted.
    const mayGrow = isEarly && !/^(Deployment|StatefulSet|ReplicaSet) /.test(name)
    const due = Math.min(former, wanted ?? (mayGrow ? former : live.length))
    const ready = live.length - missing.length
    if (ready >= due) return []
    const unplaced = missing.filter(isUnschedulable).length
    // A StatefulSet creates no further pod while one has no node.
    const lacksNode = unplaced > 0 && (ready + unplaced >= due || unplaced === missing.length)
    const shown = missing.length > 0 ? missing : pods.filter((pod) => !isLive(pod))
    return { name, lacksNode, text: `${name} has ${ready} of ${due} ready pods (${unreadyText(shown)})` }
  })
