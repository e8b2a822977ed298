import type { KnownNode } from '../cluster/cluster-view.js'
import { cordonLabel, wantedTaints } from '../cluster/marks.js'
import { readRecord, recordAnnotation, recordText } from '../cluster/node-record.js'
import type { Text } from '../cluster/types.js'
import type { Setting } from '../state/request.js'
import type { Marks } from '../state/spec.js'

export interface MarkChanges {
  /** The labels to set; `null` removes one. */
  readonly labels: Readonly<Record<string, Text>>
  /** All taints, or null if they stay. */
  readonly taints: readonly string[] | null
  readonly annotations: Readonly<Record<string, string>>
  /** Whether to uncordon the node, because an interrupted upgrade or removal left it cordoned. */
  readonly schedulable: boolean
  /** The same changes for the plan. Empty if the node matches. */
  readonly settings: readonly Setting[]
  /** The labels and taints that left the inventory, and stay on the node. */
  readonly left: readonly string[]
}

type MarkedNode = Pick<KnownNode, 'labels' | 'taints' | 'record'>

const listText = (list: readonly string[]): Text => list.toSorted().join(', ') || null

/** A node has one taint for each key and effect. */
const slotOf = (taint: string): string => taint.replace(/=[^:]*/, '')

/** A label whose value someone has changed is no longer tsplay's. */
function compareLabels({ labels: present = {}, record }: MarkedNode, { labels, prunes }: Marks) {
  const listed = Object.entries(labels).map(
    ([key, value]) => [key, value === null ? null : String(value)] as const,
  )
  const dropped = Object.entries(readRecord(record)?.labels ?? {}).filter(
    ([key, value]) => !Object.hasOwn(labels, key) && present[key] === value,
  )
  const left = prunes ? [] : dropped
  const wanted = prunes ? [...listed, ...dropped.map(([key]) => [key, null] as const)] : listed
  return {
    changed: wanted.filter(([key, value]) => (present[key] ?? null) !== value),
    ours: Object.fromEntries(
      [...listed, ...left].flatMap(([key, value]) => (value === null ? [] : [[key, value]])),
    ),
    left: left.map(([key]) => `label ${key}`),
  }
}

/** Removes only the taints that the record has. Others may keep pods from a broken node. */
function compareTaints({ taints: present = [], record }: MarkedNode, { taints, ownTaints, prunes }: Marks) {
  const listed = taints?.map((taint) => taint.replace('=:', ':')) ?? null
  const slots = new Set(listed?.map(slotOf))
  const unlisted = present.filter((taint) => !slots.has(slotOf(taint)))
  const dropped = unlisted.filter((taint) => readRecord(record)?.taints.includes(taint))
  const others = unlisted.filter((taint) => !dropped.includes(taint) && ownTaints[taint] !== false)
  const removes = prunes || listed !== null
  const left = removes ? [] : dropped
  return {
    wanted: wantedTaints(removes ? [...others, ...(listed ?? [])] : null, ownTaints, present) ?? present,
    ours: [...(listed ?? []), ...left],
    left: left.map((taint) => `taint ${taint}`),
  }
}

/** Compares the labels and taints of a node with the inventory, and with its record of those that tsplay has set. */
export function markChanges(node: MarkedNode | null, wanted: Marks): MarkChanges {
  if (node === null)
    return { labels: {}, taints: null, annotations: {}, schedulable: false, settings: [], left: [] }
  const [labels, taints] = [compareLabels(node, wanted), compareTaints(node, wanted)]
  const [before, after] = [listText(node.taints ?? []), listText(taints.wanted)]
  const schedulable = ['upgrade', 'removal'].includes(node.labels?.[cordonLabel] ?? '')
  const record = wanted.origin ? recordText(wanted.origin, labels.ours, taints.ours) : node.record
  const records = record !== node.record
  const settings = [
    ...labels.changed.map(([key, value]) => ({
      name: `label ${key}`,
      before: node.labels?.[key] ?? null,
      after: value,
    })),
    ...(before === after ? [] : [{ name: 'taints', before, after }]),
    ...(schedulable ? [{ name: 'cordoned', before: 'true', after: 'false' }] : []),
  ]
  return {
    labels: { ...Object.fromEntries(labels.changed), ...(schedulable && { [cordonLabel]: null }) },
    taints: before === after ? null : taints.wanted,
    annotations: records ? { [recordAnnotation]: record! } : {},
    schedulable,
    settings: settings.length === 0 && records ? [{ name: `annotation ${recordAnnotation}` }] : settings,
    left: [...labels.left, ...taints.left],
  }
}
