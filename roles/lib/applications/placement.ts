import { meetsAffinity } from '../kubernetes/affinity.js'
import { claimsOf } from '../kubernetes/api/fields.js'
import type { PersistentVolume, Pod, Term, Toleration } from '../kubernetes/api/kinds.js'
import { selects } from '../kubernetes/selectors.js'
import { isOrdered, isReady, nodeOf, type Workloads } from './workloads.js'

/** A node, with its taints as `key=value:Effect`. */
interface Candidate {
  readonly name: string
  readonly labels?: Readonly<Record<string, string>> | undefined
  readonly taints?: readonly string[] | undefined
}

/** Where an available workload runs, and where it can run. The plan estimates its outages from this. */
export interface Placement {
  readonly name: string
  readonly isOrdered: boolean
  /** Whether it wants only one pod. */
  readonly isSingle: boolean
  /** Whether it starts elsewhere before its node goes down, also without a drain. */
  readonly isPackaged: boolean
  /** Its ready pods. A node must meet the affinity of each of their volumes. */
  readonly pods: readonly { readonly node: string; readonly volumes: readonly (readonly Term[])[] }[]
  readonly selector: Readonly<Record<string, string>>
  readonly affinity: readonly Term[] | null
  readonly tolerations: readonly Toleration[]
}

export const placementFields = [
  ...['spec.nodeSelector', 'spec.tolerations', 'spec.volumes.persistentVolumeClaim'],
  'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution',
]

type Demands = Pick<Placement, 'selector' | 'affinity' | 'tolerations'>

/** Returns what a pod asks of the labels and taints of its node. */
export const demandsOf = ({ spec }: Pod): Demands => ({
  selector: spec?.nodeSelector ?? {},
  affinity:
    spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? null,
  tolerations: spec?.tolerations ?? [],
})

/** Describes the workloads that have a ready pod, without DaemonSets. */
export function placementsOf(
  workloads: Workloads,
  volumes: readonly PersistentVolume[],
  packaged: readonly string[],
): Placement[] {
  const affinities = new Map(
    volumes.map(({ spec }) => [
      `${spec.claimRef?.namespace}/${spec.claimRef?.name}`,
      spec.nodeAffinity?.required?.nodeSelectorTerms,
    ]),
  )
  const volumesOf = (pod: Pod) =>
    claimsOf(pod)
      .map((claim) => affinities.get(claim))
      .filter((terms) => terms !== undefined)
  return [...workloads.values()].flatMap((workload) => {
    const ready = workload.pods.filter(isReady)
    if (ready.length === 0 || workload.kind === 'DaemonSet') return []
    return {
      name: workload.name,
      isOrdered: isOrdered(workload),
      isSingle: (workload.wanted ?? workload.pods.length) <= 1,
      isPackaged: packaged.includes(workload.name),
      pods: ready.map((pod) => ({ node: nodeOf(pod), volumes: volumesOf(pod) })),
      ...demandsOf(ready[0]!),
    }
  })
}

function isTolerated(taint: string, tolerations: readonly Toleration[]): boolean {
  const [, key, value = '', effect] = /^([^=:]*)(?:=(.*))?:(\w+)$/.exec(taint) ?? []
  return (
    effect === 'PreferNoSchedule' ||
    tolerations.some(
      (each) =>
        (!each.effect || each.effect === effect) &&
        (each.operator === 'Exists'
          ? !each.key || each.key === key
          : each.key === key && (each.value ?? '') === value),
    )
  )
}

/** Whether a node meets the selector and the node affinity of a workload, and has only taints that it tolerates. */
export const suits = (
  { selector, affinity, tolerations }: Demands,
  { name, labels = {}, taints = [] }: Candidate,
): boolean =>
  selects({ matchLabels: selector }, labels) &&
  (affinity === null || meetsAffinity(affinity, { name, labels })) &&
  taints.every((taint) => isTolerated(taint, tolerations))

/** Whether a node can mount all volumes of a pod. */
export const hasVolumes = (
  { volumes }: Placement['pods'][number],
  { name, labels = {} }: Candidate,
): boolean => volumes.every((terms) => meetsAffinity(terms, { name, labels }))
