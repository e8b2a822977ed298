import type { KnownNode } from 'tsplay/roles/kube_cluster/lib/cluster-view.js'
import { cordonLabel, wantedTaints } from 'tsplay/roles/kube_cluster/lib/marks.js'
import type { Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Setting } from 'tsplay/roles/kube_state/lib/request.js'
import type { Marks } from 'tsplay/roles/kube_state/lib/spec.js'

export interface MarkChanges {
  /** The labels to set; `null` removes one. */
  readonly labels: Readonly<Record<string, Text>>
  readonly taints: readonly string[] | null
  /** Whether to uncordon the node, because an interrupted upgrade or removal left it cordoned. */
  readonly schedulable: boolean
  /** The same changes for the plan. Empty if the node matches. */
  readonly settings: readonly Setting[]
}

const listText = (list: readonly string[]): Text => list.toSorted().join(', ') || null

/** Compares the labels and taints of a node with the inventory. */
export function markChanges(node: Pick<KnownNode, 'labels' | 'taints'> | null, wanted: Marks): MarkChanges {
  if (node === null) return { labels: {}, taints: null, schedulable: false, settings: [] }
  const { labels = {}, taints: present = [] } = node
  const changed = Object.entries(wanted.labels)
    .map(([key, value]) => [key, value === null ? null : String(value)] as const)
    .filter(([key, value]) => (labels[key] ?? null) !== value)
  const taints = wantedTaints(wanted.taints, wanted.ownTaints, present)
  const [before, after] = [listText(present), listText(taints ?? present)]
  const schedulable = ['upgrade', 'removal'].includes(labels[cordonLabel] ?? '')
  return {
    labels: { ...Object.fromEntries(changed), ...(schedulable && { [cordonLabel]: null }) },
    taints,
    schedulable,
    settings: [
      ...changed.map(([key, value]) => ({ name: `label ${key}`, before: labels[key] ?? null, after: value })),
      ...(before === after ? [] : [{ name: 'taints', before, after }]),
      ...(schedulable ? [{ name: 'cordoned', before: 'true', after: 'false' }] : []),
    ],
  }
}
