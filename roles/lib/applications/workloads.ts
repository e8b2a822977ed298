import { pullLimitText } from '../cluster/pulls.js'
import { shortened } from '../cluster/table.js'
import { conditionOf, hasEnded, isStatic, readinessOf } from '../kubernetes/api/fields.js'
import type { Kinds, Metadata, Owner, Pod } from '../kubernetes/api/kinds.js'

/** The pods that one controller keeps running. */
export interface Workload {
  /** Such as `Deployment shop/web`. */
  readonly name: string
  readonly kind: string
  /** The number of pods that it wants now. Only a Deployment, a ReplicaSet and a StatefulSet tell that. */
  readonly wanted: number | undefined
  /** Its pods, including those that terminate. */
  readonly pods: readonly Pod[]
}

export type Workloads = ReadonlyMap<string, Workload>

export interface Objects {
  readonly pods: readonly Pod[]
  readonly replicasets: readonly Kinds['replicasets'][]
  readonly statefulsets: readonly Kinds['statefulsets'][]
}

const controllerOf = ({ ownerReferences }: Metadata): Owner | undefined =>
  ownerReferences?.find(({ controller }) => controller)

/** A pod that does not restart belongs to a Job, or to something like one. */
const isService = (pod: Pod): boolean =>
  (pod.spec?.restartPolicy ?? 'Always') === 'Always' && !hasEnded(pod) && !isStatic(pod)

/** Groups the pods by their controller. The ReplicaSets of a Deployment count together. */
export function workloadsOf({ pods, replicasets, statefulsets }: Objects): Workloads {
  const nameOf = ({ kind, name }: Owner, { namespace }: Metadata): string => `${kind} ${namespace}/${name}`
  const workloads = new Map<
    string,
    { -readonly [Field in keyof Workload]: Workload[Field] } & { pods: Pod[] }
  >()
  const workloadOf = (owner: Owner, metadata: Metadata) =>
    workloads.getOrInsertComputed(nameOf(owner, metadata), (name) => ({
      name,
      kind: owner.kind,
      wanted: undefined,
      pods: [],
    }))
  const tops = new Map<string, Owner>()
  for (const { kind, metadata, spec } of [...replicasets, ...statefulsets]) {
    const own = { kind, name: metadata.name }
    // The StatefulSets of an operator are different parts of it, and no replicas of each other.
    const top = (kind === 'ReplicaSet' && controllerOf(metadata)) || own
    tops.set(nameOf(own, metadata), top)
    const workload = workloadOf(top, metadata)
    workload.wanted = (workload.wanted ?? 0) + (spec?.replicas ?? 1)
  }
  for (const pod of pods) {
    const owner = controllerOf(pod.metadata)
    if (owner && isService(pod))
      workloadOf(tops.get(nameOf(owner, pod.metadata)) ?? owner, pod.metadata).pods.push(pod)
  }
  return workloads
}

/** Whether the pods of a workload have their own identities, so that they must move one at a time. */
export const isOrdered = ({ kind, wanted }: Pick<Workload, 'kind' | 'wanted'>): boolean =>
  kind === 'StatefulSet' ||
  (wanted === undefined && !/^(DaemonSet|ReplicaSet|ReplicationController)$/.test(kind))

export const isLive = ({ metadata }: Pod): boolean => metadata.deletionTimestamp === undefined

export const isReady = (pod: Pod): boolean => isLive(pod) && readinessOf(pod) === 'True'

export const nodeOf = ({ spec }: Pod): string => spec?.nodeName ?? ''

/** Whether the scheduler has found no node for a pod. */
export const isUnschedulable = (pod: Pod): boolean =>
  !nodeOf(pod) && conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable'

export const containersOf = ({ status }: Pod) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
]

/** A pod that is not ready after this time may never be. */
const startMs = 120_000

/** Whether a young pod is on its way to being ready, and has not failed yet. */
export const isStarting = (pod: Pod, now: number): boolean =>
  now - Date.parse(pod.metadata.creationTimestamp ?? '') < startMs &&
  containersOf(pod).every(
    ({ restartCount, state }) =>
      !restartCount &&
      !state?.terminated?.exitCode &&
      /^(ContainerCreating|PodInitializing|)$/.test(state?.waiting?.reason ?? ''),
  )

/** Says why a pod is not ready. */
export function reasonOf(pod: Pod): string {
  if (isUnschedulable(pod))
    return `no node fits (${conditionOf(pod, 'PodScheduled')?.message?.split('. preemption')[0]})`
  if (!isLive(pod)) return 'terminating'
  const states = containersOf(pod).flatMap(({ state }) => state ?? [])
  const waiting = states.find(({ waiting }) => waiting?.reason)?.waiting
  if (waiting) return waiting.reason + pullLimitText(waiting.message)
  const exitCode = states.find(({ terminated }) => terminated?.exitCode)?.terminated?.exitCode
  if (exitCode) return `exit code ${exitCode}`
  return pod.status?.phase === 'Running' ? 'not ready' : (pod.status?.phase ?? 'Pending')
}

const maxPods = 3

/** Describes the pods of a workload that are not ready. */
export function unreadyText(pods: readonly Pod[]): string {
  const texts = pods.map(
    (pod) => `pod ${pod.metadata.name}${nodeOf(pod) && ` on ${nodeOf(pod)}`}: ${reasonOf(pod)}`,
  )
  return shortened(texts, maxPods).join('; ') || 'its controller has created no pod'
}
