import type { Cluster } from '../cluster.js'
import type { Turn } from '../turns.js'

/** Names the pods that will hold up the drain of a node, or that it deletes for good. */
export function drainWarnings(
  { state, specOf }: Cluster,
  { host, node, action, stops }: Turn,
  force = false,
  forceDrain = false,
): string[] {
  const { policy, options = {} } = specOf(host)?.drain ?? {}
  // The survey does not know which pods a selector leaves.
  const pods = options.pod_selector === undefined ? (state.pods ?? []).filter((pod) => pod.node === node) : []
  const bare = pods.filter(({ controlled }) => !controlled).map(({ name }) => name)
  const isForced = options.force ?? action === 'leave'
  const isRequired = stops === 'pods' || policy === 'always' || action === 'leave'
  const effect = isForced
    ? 'the drain deletes them for good'
    : isRequired
      ? `the drain will fail${forceDrain ? ', and the run continues' : ''}`
      : 'the node is not drained'
  const blocked =
    forceDrain || (force && action === 'leave')
      ? `force ${action === 'leave' ? 'removes' : 'restarts'} ${node} anyway, after the time limit of the drain`
      : `it will block the drain of ${node}`
  return [
    ...(bare.length > 0 ? [`${node} has pods without a controller (${bare.join(', ')}): ${effect}`] : []),
    ...(options.disable_eviction ? [] : pods)
      .filter(({ budgets }) => budgets.length > 0)
      .map(
        ({ name, budgets }) =>
          `the PodDisruptionBudget ${budgets.join(', ')} allows no disruption now: ${blocked} (pod ${name})`,
      ),
  ]
}
