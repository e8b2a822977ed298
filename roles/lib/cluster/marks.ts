import type { KnownNode } from './cluster-view.js'
import type { Taint } from './types.js'

/** The label that marks a node that tsplay has cordoned. Its value is the reason. */
export const cordonLabel = 'tsplay.dev/cordoned'

/** Marks a node whose pod network has not passed its check yet. */
export const uncheckedLabel = 'tsplay.dev/unchecked'

/** Kubernetes sets these taints itself, to report conditions. */
const isCondition = ({ key }: Taint): boolean => /^node(\.cloudprovider)?\.kubernetes\.io\//.test(key)

export const taintTexts = (taints: readonly Taint[]): string[] =>
  taints
    .filter((taint) => !isCondition(taint))
    .map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`)

/** Parses the JSON of `.metadata.labels` and `.spec.taints`. */
export const readMarks = (labels = '', taints = ''): Required<Pick<KnownNode, 'labels' | 'taints'>> => ({
  labels: JSON.parse(labels || '{}'),
  taints: taintTexts(JSON.parse(taints || '[]')),
})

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
