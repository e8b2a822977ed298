import { isSystemTaint, taintText } from '../kubernetes/api/fields.js'
import type { Taint } from '../kubernetes/api/kinds.js'

/** The label that marks a node that tsplay has cordoned. Its value is the reason. */
export const cordonLabel = 'tsplay.dev/cordoned'

/** Marks a node whose pod network has not passed its check yet. */
export const uncheckedLabel = 'tsplay.dev/unchecked'

/** Marks the nodes of an unfinished move of volumes. */
export const movingLabel = 'tsplay.dev/moving-volumes'

/** Formats the taints, without those that Kubernetes sets itself. */
export const taintTexts = (taints: readonly Taint[]): string[] =>
  taints.map(taintText).filter((taint) => !isSystemTaint(taint))

/** Adds the taints of the distribution to those of the inventory, or to the present ones if the inventory has none. */
export function wantedTaints(
  listed: readonly string[] | null,
  own: Readonly<Record<string, boolean>>,
  present: readonly string[] = [],
): readonly string[] | null {
  if (Object.keys(own).length === 0) return listed
  const others = listed ?? present.filter((taint) => own[taint] !== false)
  return [...new Set([...others, ...Object.keys(own).filter((taint) => own[taint])])]
}
