import type { Outline } from 'tsplay/kit'
import type { Step, Summary } from './summary.js'

export const nodesOf = (steps: readonly Step[], ...actions: Step['action'][]): string[] =>
  steps.flatMap(({ action, nodes }) => (actions.includes(action) ? nodes : []))

const means = [{ topic: 'means' }, ...['k3s_power', 'k3s_upgrade'].map((role) => ({ role }))]

/**
 * Returns the results of shipped tasks that the plan has already described. A task names its topic in `tsplay_topic`:
 * `step` is what a step says, `means` is how it is done, `release` copies a version, `marks` sets labels and taints,
 * and `notable` is never folded. Only public roles are named here.
 * @param marked the hosts whose labels and taints are among the settings
 */
export const coversOf = (
  { steps, objects = [] }: Summary,
  marked: string[],
  upgraded: string[],
): Outline['covers'] => [
  { module: 'kube_plan' },
  { module: 'kube_plan_extras' },
  ...(objects.length > 0 ? [{ module: 'kube_objects' }] : []),
  ...(steps.length > 0 ? [{ topic: 'step' }, { module: 'k8s_wait' }] : []),
  { topic: 'marks', hosts: marked },
  { module: 'k3s_start', hosts: nodesOf(steps, 'restart', 'start') },
  { hosts: nodesOf(steps, 'wipe'), counted_as: 'the steps' },
  ...[{ topic: 'notable' }, { role: 'kube_kubeconfig' }, { module: 'package' }, { module: 'swap' }].map(
    (cover) => ({ ...cover, listed: true }),
  ),
  { hosts: nodesOf(steps, 'create', 'join'), counted_as: 'the steps' },
  ...(steps.length > 0 ? means : []).map((cover) => ({ ...cover, counted_as: 'the steps' })),
  { topic: 'release', hosts: upgraded, counted_as: 'the steps' },
]
