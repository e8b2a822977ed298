import { fullName } from './api/fields.js'
import type { Budget, Metadata, Pod } from './api/kinds.js'
import { selects } from './selectors.js'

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
 * @param pods the pods still on the node
 */
export function heldPods(output: string, pods: readonly Pod[], budgets: readonly Budget[]): HeldPod[] {
  const refused = new Set(
    [...output.matchAll(/error when evicting pods\/"([^"]+)" -n "([^"]+)"[^\n]*disruption ?budget/gi)].map(
      ([, name, namespace]) => `${namespace}/${name}`,
    ),
  )
  return pods.flatMap((pod) =>
    refused.has(fullName(pod)) ? { pod: fullName(pod), budgets: budgetsOf(pod, budgets) } : [],
  )
}

/** Returns the names of the budgets that cover a pod. */
export function budgetsOf(
  { metadata: { namespace, labels = {} } }: { readonly metadata: Metadata },
  all: readonly Budget[],
): string[] {
  return all
    .filter(({ metadata, spec }) => metadata.namespace === namespace && selects(spec?.selector, labels))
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
