import type { Pod } from '../kubernetes/api/kinds.js'
import {
  isLive,
  isOrdered,
  isReady,
  isStarting,
  isUnschedulable,
  nodeOf,
  type Workload,
} from './workloads.js'

export interface Situation {
  /** The workload as it was before the first eviction. */
  readonly before: Workload
  /** The nodes that go down together. */
  readonly batch: readonly string[]
  /** Whether the drain takes a pod. A selector may leave some. */
  readonly isTaken: (pod: Pod) => boolean
  /** Set if tsplay has asked for a second pod. */
  readonly isDoubled: boolean
  /** Whether a controller that does not tell its size may still create a pod for an evicted one. */
  readonly isEarly: boolean
  readonly now: number
}

export interface Move {
  /** The pods to evict now, on any node of the batch. */
  readonly evict: readonly Pod[]
  /** Whether the other pods must stay for now. */
  readonly waits: boolean
  /** Whether a ready pod runs outside the batch. */
  readonly isSafe: boolean
}

/** A kubelet ends a pod soon after its grace period, unless it has stopped. */
const isOverdue = ({ metadata }: Pod, now: number): boolean =>
  now - Date.parse(metadata.deletionTimestamp ?? '') > 10_000

/** Whether a pod is on its way that will be ready outside the batch. What was broken before is none. */
function isReplacing(workload: Workload, { before, batch, isDoubled, isEarly, now }: Situation): boolean {
  const known = new Set(before.pods.map(({ metadata }) => metadata.uid))
  // A StatefulSet creates a pod again only when the old one has ended.
  const present = workload.pods.filter((pod) => isLive(pod) || (isOrdered(workload) && isOverdue(pod, now)))
  const former = before.pods.filter(isLive).length + Number(isDoubled)
  const isEnding = isOrdered(workload) && present.length < workload.pods.length
  if (isEnding || present.length < Math.min(former, workload.wanted ?? (isEarly ? former : 0))) return true
  const broken = before.pods.filter((pod) => isLive(pod) && !isReady(pod) && !isStarting(pod, now))
  const coming = workload.pods.filter(
    (pod) => isLive(pod) && !isReady(pod) && !isUnschedulable(pod) && !batch.includes(nodeOf(pod)),
  )
  // A broken pod that another node has evicted comes back with a new name.
  const moved = broken.filter(
    (old) => !workload.pods.some((pod) => isLive(pod) && pod.metadata.uid === old.metadata.uid),
  )
  return coming.filter((pod) => !known.has(pod.metadata.uid) || isStarting(pod, now)).length > moved.length
}

const byName = (a: Pod, b: Pod): number =>
  a.metadata.name.localeCompare(b.metadata.name, 'en', { numeric: true })

/**
 * Decides what happens next to a workload whose nodes are drained. The pod with the first name stays to the end, so the hosts
 * of a batch agree without knowing of each other. Once nothing waits, the drain may take the rest.
 */
export function nextMove(workload: Workload, situation: Situation): Move {
  const { before, batch, isTaken } = situation
  const known = new Set(before.pods.map(({ metadata }) => metadata.uid))
  const ready = workload.pods.filter(isReady)
  const threatened = ready.filter((pod) => batch.includes(nodeOf(pod)) && isTaken(pod))
  // A replacement that tolerates the cordon may land here again. Evicting that would never end.
  const leaving = threatened.filter(({ metadata }) => known.has(metadata.uid)).sort(byName)
  const isSafe = threatened.length < ready.length
  const move = (waits: boolean, evict: readonly Pod[] = []): Move => ({ evict, waits, isSafe })
  if (leaving.length === 0) return move(false)
  if (isOrdered(workload)) {
    if (isReplacing(workload, situation)) return move(true)
    return leaving.length > 1 ? move(true, leaving.slice(-1)) : move(false)
  }
  if (isSafe) return move(false)
  return leaving.length > 1 ? move(true, leaving.slice(1)) : move(isReplacing(workload, situation))
}
