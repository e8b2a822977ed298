import type { KubeObject } from './manifest.js'
import { type Labels, type Selector, selects } from './selectors.js'

interface Budget extends KubeObject {
  readonly spec?: { readonly selector?: Selector }
}

/** A pod whose eviction was blocked by a PodDisruptionBudget. */
export interface HeldPod {
  /** `namespace/name`. */
  readonly pod: string
  /** Names of the budgets that cover the pod. They are in the pod's namespace. */
  readonly budgets: readonly string[]
}

/**
 * Returns the remaining pods whose eviction was blocked, each with its PodDisruptionBudgets. kubectl names only the pod.
 * @param output the stderr of `kubectl drain`
 * @param pods the pods still on the node, as printed by `kubectl get -o json`
 * @param budgets all budgets in the cluster, in the same format
 */
export function heldPods(output: string, pods: string, budgets: string): HeldPod[] {
  const refused = new Set(
    [...output.matchAll(/error when evicting pods\/"([^"]+)" -n "([^"]+)"[^\n]*disruption ?budget/gi)].map(
      ([, name, namespace]) => `${namespace}/${name}`,
    ),
  )
  const all = itemsOf<Budget>(budgets)
  return itemsOf<KubeObject>(pods).flatMap((object) => {
    const pod = `${object.metadata.namespace}/${object.metadata.name}`
    return refused.has(pod) ? [{ pod, budgets: budgetsOf(object, all) }] : []
  })
}

/** Returns the names of the budgets that cover a pod. */
export function budgetsOf(
  { metadata: { namespace, labels = {} } }: KubeObject,
  all: readonly Budget[],
): string[] {
  return all
    .filter(
      ({ metadata, spec }) => metadata.namespace === namespace && selects(spec?.selector, labels as Labels),
    )
    .map(({ metadata }) => metadata.name)
}

/** Formats one error line per blocked pod. */
export function heldText(held: readonly HeldPod[]): string {
  const lines = held.map(({ pod, budgets }) => {
    const budgetNames = budgets.length > 0 ? ` ${budgets.join(', ')}` : ''
    return `the PodDisruptionBudget${budgetNames} of pod ${pod} does not allow its eviction`
  })
  return lines.join('\n')
}

/** Parses a kubectl list. Invalid JSON yields an empty list, so that the drain error is still reported. */
function itemsOf<T extends KubeObject>(json: string): readonly T[] {
  try {
    return (JSON.parse(json) as { items?: readonly T[] }).items ?? []
  } catch {
    return []
  }
}
