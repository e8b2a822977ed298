import { fullName, isDrained } from '../kubernetes/api/fields.js'
import type { Budget, Pod } from '../kubernetes/api/kinds.js'
import { budgetsOf } from '../kubernetes/budgets.js'
import type { HeldPod } from './state.js'

/** Returns the pods that would hold up the drain of their node. */
export function heldPodsOf(pods: readonly Pod[], all: readonly Budget[]): HeldPod[] {
  const spent = Map.groupBy(
    all.filter(({ status }) => status?.disruptionsAllowed === 0),
    ({ metadata }) => metadata.namespace,
  )
  return pods.flatMap((pod) => {
    const { metadata, spec, status } = pod
    if (!spec?.nodeName || !isDrained(pod)) return []
    // The API evicts a pending pod regardless of its budget.
    const budgets = status?.phase === 'Pending' ? [] : budgetsOf(pod, spent.get(metadata.namespace) ?? [])
    const controlled = Boolean(metadata.ownerReferences?.length)
    return controlled && budgets.length === 0
      ? []
      : { node: spec.nodeName, name: fullName(pod), controlled, budgets }
  })
}
