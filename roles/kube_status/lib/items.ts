import { cordonLabel, uncheckedLabel } from 'tsplay/roles/kube_cluster/lib/marks.js'
import { recordAnnotation } from 'tsplay/roles/kube_cluster/lib/node-record.js'
import { skippedLabel } from 'tsplay/roles/kube_skip/lib/mark.js'
import type { Assessment } from 'tsplay/roles/kube_state/lib/assessment.js'

interface Condition {
  readonly type: string
  readonly status: string
  readonly lastTransitionTime?: string
}

/** The node and pod fields that the status uses. */
export interface ClusterItem {
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string
    readonly labels?: Readonly<Record<string, string>>
    readonly annotations?: Readonly<Record<string, string>>
  }
  readonly spec?: { readonly unschedulable?: boolean; readonly nodeName?: string }
  readonly status?: {
    readonly conditions?: readonly Condition[]
    readonly nodeInfo?: { readonly kubeletVersion: string }
    readonly addresses?: readonly { readonly address: string; readonly type?: string }[]
    readonly phase?: string
    readonly reason?: string
    readonly containerStatuses?: readonly {
      readonly ready?: boolean
      readonly state?: { readonly waiting?: { readonly reason?: string } }
    }[]
  }
}

export interface NodeContext {
  /** Whether each node is an etcd voter. Used for nodes without the condition EtcdIsVoter. */
  readonly voters?: Readonly<Record<string, boolean>>
  /** The label with the zone of a node, and the zones of the etcd servers in the inventory. */
  readonly zones?:
    | { readonly label: string; readonly etcd: Readonly<Record<string, string | null>> }
    | undefined
  readonly assessment?: Assessment | undefined
}

const roleLabel = 'node-role.kubernetes.io/'

export function nodeOf({ metadata, spec, status }: ClusterItem, { voters, zones, assessment }: NodeContext) {
  const condition = (type: string) => status?.conditions?.find((found) => found.type === type)?.status
  const voterCondition = condition('EtcdIsVoter')
  const isStale = assessment?.members?.some(({ name }) => name === metadata.name) === false
  const voter = voterCondition === undefined ? (voters?.[metadata.name] ?? null) : voterCondition === 'True'
  return {
    name: metadata.name,
    addresses: (status?.addresses ?? []).map(({ address }) => address),
    internal: (status?.addresses ?? []).flatMap(({ address, type }) =>
      type === 'InternalIP' ? address : [],
    ),
    diskPressure: condition('DiskPressure') === 'True',
    unchecked: metadata.labels?.[uncheckedLabel] !== undefined,
    lacks: metadata.labels?.[skippedLabel] ?? null,
    record: metadata.annotations?.[recordAnnotation],
    since: status?.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime,
    cordonedFor: metadata.labels?.[cordonLabel] ?? null,
    ready: condition('Ready') === 'True',
    voter: isStale && voter ? null : voter,
    cordoned: spec?.unschedulable === true,
    zone: (zones && metadata.labels?.[zones.label]) ?? null,
    version: status?.nodeInfo?.kubeletVersion ?? null,
    roles: Object.keys(metadata.labels ?? {})
      .filter((label) => label.startsWith(roleLabel))
      .map((label) => label.slice(roleLabel.length))
      .filter((role) => role !== 'master')
      .sort(),
  }
}

/** Whether a pod is healthy: it has succeeded, or it is running with all containers ready. */
export function isHealthyPod({ status }: ClusterItem): boolean {
  if (status?.phase === 'Succeeded') return true
  return status?.phase === 'Running' && (status.containerStatuses ?? []).every(({ ready }) => ready !== false)
}

export function podOf({ metadata, spec, status }: ClusterItem) {
  const waitingReasons = (status?.containerStatuses ?? []).flatMap(
    ({ state }) => state?.waiting?.reason ?? [],
  )
  const phase = status?.phase === 'Running' ? 'not ready' : (status?.phase ?? 'unknown')
  return {
    name: `${metadata.namespace}/${metadata.name}`,
    node: spec?.nodeName ?? null,
    state: waitingReasons[0] ?? status?.reason ?? phase,
  }
}

export type Node = ReturnType<typeof nodeOf> & { readonly host: string | null }
