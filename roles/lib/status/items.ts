import { cordonLabel, movingLabel, uncheckedLabel } from '../cluster/marks.js'
import { recordAnnotation } from '../cluster/node-record.js'
import { pullLimitText } from '../cluster/pulls.js'
import { addressesOf, conditionOf, fullName, readinessOf, staysOnNode } from '../kubernetes/api/fields.js'
import type { Lease, Node as NodeObject, Pod } from '../kubernetes/api/kinds.js'
import type { Assessment } from '../state/assessment.js'
import { skippedLabel } from '../state/skip/mark.js'

export type ClusterItem = NodeObject | Pod | Lease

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

export function nodeOf(node: NodeObject, { voters, zones, assessment }: NodeContext) {
  const { metadata, spec, status } = node
  const condition = (type: string) => conditionOf(node, type)?.status
  const voterCondition = condition('EtcdIsVoter')
  const isStale = assessment?.members?.some(({ name }) => name === metadata.name) === false
  const voter = voterCondition === undefined ? (voters?.[metadata.name] ?? null) : voterCondition === 'True'
  return {
    name: metadata.name,
    addresses: addressesOf(node),
    // k3s sets the annotation at its start. The status follows up to a minute later, also after a restore.
    internal: metadata.annotations?.['k3s.io/internal-ip']?.split(',') ?? addressesOf(node, 'InternalIP'),
    diskPressure: condition('DiskPressure') === 'True',
    unchecked: metadata.labels?.[uncheckedLabel] !== undefined,
    movesVolumes: metadata.labels?.[movingLabel] !== undefined,
    lacks: metadata.labels?.[skippedLabel] ?? null,
    record: metadata.annotations?.[recordAnnotation],
    since: conditionOf(node, 'Ready')?.lastTransitionTime,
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

/** A kubelet renews its lease every 10 s. */
const silenceMs = 30_000

/**
 * Returns those of `suspects` that have stopped reporting. Kubernetes marks them later, and after a restore it starts counting again.
 * Only suspects are judged, because each lease carries the time of another clock.
 */
export function silentNodes(items: readonly ClusterItem[], suspects: readonly string[]): string[] {
  const leases = items
    .filter((item) => item.kind === 'Lease')
    .flatMap(({ metadata, spec }) =>
      spec?.renewTime ? { ...metadata, renewed: Date.parse(spec.renewTime) } : [],
    )
  const newest = Math.max(...leases.map(({ renewed }) => renewed))
  return leases.flatMap(({ namespace, name, renewed }) =>
    namespace === 'kube-node-lease' && newest - renewed > silenceMs && suspects.includes(name) ? name : [],
  )
}

/** Returns why a pod does not run, or null. Its own status is only the last report of its node. */
function podState(
  pod: Pod,
  nodes: ReadonlyMap<string, NodeObject>,
  silent: readonly string[],
): string | null {
  const { spec, status } = pod
  if (status?.phase === 'Succeeded') return null
  if (spec?.nodeName !== undefined) {
    const node = nodes.get(spec.nodeName)
    if (!node) return staysOnNode(pod) ? null : 'lost'
    if (readinessOf(node) === 'Unknown' || silent.includes(spec.nodeName)) return 'no report'
  }
  const containers = status?.containerStatuses ?? []
  const isRunning = status?.phase === 'Running'
  if (isRunning && readinessOf(pod) !== 'False' && containers.every(({ ready }) => ready !== false))
    return null
  const waiting = containers.find(({ state }) => state?.waiting?.reason)?.state?.waiting
  if (waiting) return waiting.reason + pullLimitText(waiting.message)
  return status?.reason ?? (isRunning ? 'not ready' : (status?.phase ?? 'unknown'))
}

/** Lists the pods that should run and do not. */
export function podsNotRunning(items: readonly ClusterItem[], silent: readonly string[] = []) {
  const nodes = new Map(
    items.filter((item) => item.kind === 'Node').map((node) => [node.metadata.name, node]),
  )
  return items.flatMap((item) => {
    if (item.kind !== 'Pod') return []
    const state = podState(item, nodes, silent)
    return state === null ? [] : { name: fullName(item), node: item.spec?.nodeName ?? null, state }
  })
}

export const podText = ({ name, state, node }: ReturnType<typeof podsNotRunning>[number]): string =>
  `pod ${name}: ${state}${node === null ? '' : ` on ${node}`}`

export type Node = ReturnType<typeof nodeOf> & { readonly host: string | null }
