import { defineModule } from 'tsplay'
import { fullName, isDrained } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import { find, list } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { nodeInfoOf } from 'tsplay/roles/lib/kubernetes/node.js'
import { applyNode } from 'tsplay/roles/lib/kubernetes/node-apply.js'
import { type NodeArgs, type NodeState, nodeArgs } from 'tsplay/roles/lib/kubernetes/node-args.js'
import { planNode } from 'tsplay/roles/lib/kubernetes/node-plan.js'

const podFields = ['metadata.annotations', 'metadata.ownerReferences.kind', 'status.phase']

export const k8sNode = defineModule({
  name: 'k8s_node',
  doc: {
    summary: 'Read, cordon, drain, label, annotate, taint or remove a node of the cluster',
    description: 'Runs kubectl on the host of the task, which must be a server: use `delegate_to`.',
    examples: [
      '- name: Drain the node\n  k8s_node: { name: agent-1, drain: { timeout: 120 } }\n  delegate_to: <%= groups.server[0] %>',
      '- name: Uncordon the node\n  k8s_node: { name: agent-1, schedulable: true }',
    ],
  },
  args: nodeArgs,
  canOverlap: true,
  async probe(host, args: NodeArgs): Promise<NodeState> {
    const client = clientFor(host, args)
    const node = await find(client, 'nodes', args.name)
    if (node === undefined) return { node: null, pods: [] }
    const query = { fieldSelector: `spec.nodeName=${args.name}`, labelSelector: args.drain?.pod_selector }
    const pods = args.drain ? await list(client, 'pods', { ...query, fields: podFields }) : []
    return { node: nodeInfoOf(node), pods: pods.filter(isDrained).map(fullName) }
  },
  diff: (args, state) => planNode(args, state),
  apply: (host, args, { data }) => applyNode(host, args, data),
  result: (_args, { node, pods }) => ({ node, exists: node !== null, pods }),
})
