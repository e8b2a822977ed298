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

/** The node and pod fields that the status uses. */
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
    readonly nodeName?: string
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

const readiness = ({ status }: ClusterItem): string | undefined =>
  status?.conditions?.find(({ type }) => type === 'Ready')?.status

/** Returns why a pod does not run, or null. Its own status is only the last report of its node. */
function podState(pod: ClusterItem, nodes: ReadonlyMap<string, ClusterItem>): string | null {
  const { metadata, spec, status } = pod
  if (status?.phase === 'Succeeded') return null
  if (spec?.nodeName !== undefined) {
    const node = nodes.get(spec.nodeName)
    const endsWithNode = metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node')
    if (!node) return endsWithNode ? null : 'lost'
    if (readiness(node) === 'Unknown') return 'no report'
  }
  const containers = status?.containerStatuses ?? []
  const isRunning = status?.phase === 'Running'
  if (isRunning && readiness(pod) !== 'False' && containers.every(({ ready }) => ready !== false)) return null
  const waiting = containers.find(({ state }) => state?.waiting?.reason)?.state?.waiting
  if (waiting) return waiting.reason + pullLimitText(waiting.message)
  return status?.reason ?? (isRunning ? 'not ready' : (status?.phase ?? 'unknown'))
}

/** Lists the pods that should run and do not. */
export function podsNotRunning(items: readonly ClusterItem[]) {
  const nodes = new Map(items.filter(({ kind }) => kind === 'Node').map((node) => [node.metadata.name, node]))
  return items.flatMap((item) => {
    const state = item.kind === 'Pod' ? podState(item, nodes) : null
    const { namespace, name } = item.metadata
    return state === null ? [] : { name: `${namespace}/${name}`, node: item.spec?.nodeName ?? null, state }
  })
}

export const podText = ({ name, state, node }: ReturnType<typeof podsNotRunning>[number]): string =>
  `pod ${name}: ${state}${node === null ? '' : ` on ${node}`}`

/** @param said the answer to `kubectl get nodes,pods`, or null */
export const itemsOf = (said: string | null): ClusterItem[] | null => JSON.parse(said ?? '{}').items ?? null

export type Node = ReturnType<typeof nodeOf> & { readonly host: string | null }
