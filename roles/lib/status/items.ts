import { cordonLabel, uncheckedLabel } from '../cluster/marks.js'
import { recordAnnotation } from '../cluster/node-record.js'
import { pullLimitText } from '../cluster/pulls.js'
import type { Assessment } from '../state/assessment.js'
import { skippedLabel } from '../state/skip/mark.js'

interface Condition {
  readonly type: string
  readonly status: string
  readonly lastTransitionTime?: string
}

/** The fields of nodes, pods and leases that the status uses. */
export interface ClusterItem {
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string
    readonly labels?: Readonly<Record<string, string>>
    readonly annotations?: Readonly<Record<string, string>>
    readonly ownerReferences?: readonly { readonly kind: string }[]
  }
  readonly spec?: {
    readonly unschedulable?: boolean
    readonly podCIDRs?: readonly string[]
    readonly nodeName?: string
    readonly hostNetwork?: boolean
    readonly renewTime?: string
    readonly volumes?: readonly {
      readonly name: string
      readonly persistentVolumeClaim?: { readonly claimName: string }
    }[]
  }
  readonly status?: {
    readonly conditions?: readonly Condition[]
    readonly nodeInfo?: { readonly kubeletVersion: string }
    readonly addresses?: readonly { readonly address: string; readonly type?: string }[]
    readonly phase?: string
    readonly podIP?: string
    readonly reason?: string
    readonly containerStatuses?: readonly {
      readonly ready?: boolean
      readonly state?: { readonly waiting?: { readonly reason?: string; readonly message?: string } }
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
    // k3s sets the annotation at its start. The status follows up to a minute later, also after a restore.
    internal:
      metadata.annotations?.['k3s.io/internal-ip']?.split(',') ??
      (status?.addresses ?? []).flatMap(({ address, type }) => (type === 'InternalIP' ? address : [])),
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

const readiness = ({ status }: ClusterItem): string | undefined =>
  status?.conditions?.find(({ type }) => type === 'Ready')?.status

/** A kubelet renews its lease every 10 s. */
const silenceMs = 30_000

/**
 * Returns those of `suspects` that have stopped reporting. Kubernetes marks them later, and after a restore it starts counting again.
 * Only suspects are judged, because each lease carries the time of another clock.
 */
export function silentNodes(items: readonly ClusterItem[], suspects: readonly string[]): string[] {
  const leases = items.flatMap(({ metadata, spec }) =>
    spec?.renewTime ? { ...metadata, renewed: Date.parse(spec.renewTime) } : [],
  )
  const newest = Math.max(...leases.map(({ renewed }) => renewed))
  return leases.flatMap(({ namespace, name, renewed }) =>
    namespace === 'kube-node-lease' && newest - renewed > silenceMs && suspects.includes(name) ? name : [],
  )
}

/** Returns why a pod does not run, or null. Its own status is only the last report of its node. */
function podState(
  pod: ClusterItem,
  nodes: ReadonlyMap<string, ClusterItem>,
  silent: readonly string[],
): string | null {
  const { metadata, spec, status } = pod
  if (status?.phase === 'Succeeded') return null
  if (spec?.nodeName !== undefined) {
    const node = nodes.get(spec.nodeName)
    const endsWithNode = metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node')
    if (!node) return endsWithNode ? null : 'lost'
    if (readiness(node) === 'Unknown' || silent.includes(spec.nodeName)) return 'no report'
  }
  const containers = status?.containerStatuses ?? []
  const isRunning = status?.phase === 'Running'
  if (isRunning && readiness(pod) !== 'False' && containers.every(({ ready }) => ready !== false)) return null
  const waiting = containers.find(({ state }) => state?.waiting?.reason)?.state?.waiting
  if (waiting) return waiting.reason + pullLimitText(waiting.message)
  return status?.reason ?? (isRunning ? 'not ready' : (status?.phase ?? 'unknown'))
}

/** Lists the pods that should run and do not. */
export function podsNotRunning(items: readonly ClusterItem[], silent: readonly string[] = []) {
  const nodes = new Map(items.filter(({ kind }) => kind === 'Node').map((node) => [node.metadata.name, node]))
  return items.flatMap((item) => {
    const state = item.kind === 'Pod' ? podState(item, nodes, silent) : null
    const { namespace, name } = item.metadata
    return state === null ? [] : { name: `${namespace}/${name}`, node: item.spec?.nodeName ?? null, state }
  })
}

export const podText = ({ name, state, node }: ReturnType<typeof podsNotRunning>[number]): string =>
  `pod ${name}: ${state}${node === null ? '' : ` on ${node}`}`

/** @param said the answer to `kubectl get`, or null */
export const itemsOf = (said: string | null): ClusterItem[] | null => JSON.parse(said ?? '{}').items ?? null

export type Node = ReturnType<typeof nodeOf> & { readonly host: string | null }
