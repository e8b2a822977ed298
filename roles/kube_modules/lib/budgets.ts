import type { KubeObject } from './manifest.js'
import { type Labels, type Selector, selects } from './selectors.js'

interface Budget extends KubeObject {
  readonly spec?: { readonly selector?: Selector }
}

/** A pod that its disruption budgets held back. */
export interface HeldPod {
  /** `namespace/name`. */
  readonly pod: string
  /** Of the same namespace as the pod: names. */
  readonly budgets: readonly string[]
}

/**
 * The pods whose eviction a PodDisruptionBudget refused to the end, and which budgets those are: kubectl names the pod alone.
 * @param said what `kubectl drain` printed on stderr
 * @param pods the pods that are still on the node, and `budgets` those of the cluster: what `kubectl get -o json` prints
 */
export function heldPods(said: string, pods: string, budgets: string): HeldPod[] {
  const refused = new Set(
    [...said.matchAll(/error when evicting pods\/"([^"]+)" -n "([^"]+)"[^\n]*disruption ?budget/gi)].map(
      ([, name, namespace]) => `${namespace}/${name}`,
    ),
  )
  const all = itemsOf<Budget>(budgets)
  return itemsOf<KubeObject>(pods).flatMap((object) => {
    const pod = `${object.metadata.namespace}/${object.metadata.name}`
    return refused.has(pod) ? [{ pod, budgets: budgetsOf(object, all) }] : []
  })
}

/** The names of the budgets that cover a pod. */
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

/** One line for each pod. */
export function heldText(held: readonly HeldPod[]): string {
  const lines = held.map(({ pod, budgets }) => {
    const named = budgets.length > 0 ? ` ${budgets.join(', ')}` : ''
    return `the PodDisruptionBudget${named} of pod ${pod} does not allow its eviction`
  })
  return lines.join('\n')
}

/** Nothing, where the cluster gave no list: what the drain said is told all the same. */
function itemsOf<T extends KubeObject>(json: string): readonly T[] {
  try {
    return (JSON.parse(json) as { items?: readonly T[] }).items ?? []
  } catch {
    return []
  }
}
