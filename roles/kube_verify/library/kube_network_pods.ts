import { defineModule, z } from 'tsplay'
import { int, text } from 'tsplay/kit'
import { apiArgs, clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { finishPods, startPods } from 'tsplay/roles/lib/status/network/test-pods.js'

export const kubeNetworkPods = defineModule({
  name: 'kube_network_pods',
  doc: {
    summary: 'Start or delete the pods that check the pod network',
    description:
      'Runs on a server. A start returns `pods` with their addresses, and `refusal` if the cluster does not accept them. Reports no change.',
    examples: [
      '- kube_network_pods: { state: started, nodes: "<%= kube_network_nodes %>", kubectl: <%= kube_kubectl %> }\n  register: started',
    ],
  },
  args: z.strictObject({
    state: z.enum(['started', 'absent']).describe('Whether the pods should run.'),
    nodes: z
      .array(z.object({ name: text, host: text.nullable(), address: z.string() }))
      .describe('The nodes to check. With `absent`: those that have passed.'),
    wait: int.default(120).describe('How long to wait for the addresses, in seconds.'),
    ...apiArgs,
  }),
  probe: async () => ({}),
  diff: () => ({ summary: ['check the pod network'], data: undefined }),
  async apply(host, args) {
    const client = clientFor(host, args)
    if (args.state === 'started')
      return { ...(await startPods(client, args.nodes, args.wait)), changed: false }
    await finishPods(
      client,
      args.nodes.map(({ name }) => name),
    )
    return { pods: [], refusal: null, changed: false }
  },
})
