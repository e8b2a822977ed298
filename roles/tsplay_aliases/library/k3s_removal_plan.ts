import { ModuleFailure } from 'tsplay'
import type { ClusterNode } from 'tsplay/roles/kube_cluster/lib/cluster-view.js'
import { removalProblem } from 'tsplay/roles/kube_cluster/lib/quorum.js'
import { kubeRemovalPlanModule } from 'tsplay/roles/kube_remove/library/kube_removal_plan.js'
import { formerModule } from '../lib/former-module.js'

const finder = formerModule<{ force?: unknown }>(
  'k3s_removal_plan',
  kubeRemovalPlanModule,
  ({ force: _, ...args }) => args,
)

/** Its callers make no plan, so it also checks the quorum. */
export const former: typeof finder = {
  ...finder,
  async run(args, control) {
    const result = await finder.run(args, control)
    const { nodes, leave } = result.fields as unknown as Record<'nodes' | 'leave', ClusterNode[]>
    const stay = nodes.filter(({ name }) => !leave.some((node) => node.name === name))
    const problem =
      leave.some(({ etcd }) => etcd) && removalProblem(stay, (args as { force?: unknown }).force === true)
    if (problem) throw new ModuleFailure(`${problem}. Nothing was changed`).coded('wrong-node')
    return result
  },
}
