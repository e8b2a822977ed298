import { defineModule, z } from 'tsplay'
import { deletion, seconds, text } from 'tsplay/kit'
import { leave } from 'tsplay/roles/lib/k3s/leave.js'
import { apiArgs, clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { leaveInTurn } from 'tsplay/roles/lib/membership/outcome.js'

export const k3sLeave = defineModule({
  name: 'k3s_leave',
  doc: {
    summary: 'Remove nodes from a k3s cluster, with their etcd members, passwords and join tokens',
    description:
      'Runs on a server that stays. Returns `nodes`: for each its `name`, its `outcome` (`gone`, `absent` or `kept`) and the `reason`.',
    examples: ['- k3s_leave: { nodes: [{ name: agent-3, member: null }], kubectl: <%= kube_kubectl %> }'],
  },
  args: z.strictObject({
    nodes: z
      .array(z.object({ name: text, member: z.object({ name: z.string(), address: text }).nullable() }))
      .describe('The nodes to remove. `member` is the etcd member of an agentless server.'),
    joining_agent: text.nullable().default(null).describe('The node that keeps its join token.'),
    member_timeout: seconds
      .default(120)
      .describe('Time limit for the removal of a member, and again of a node, in seconds.'),
    ...apiArgs,
  }),
  canOverlap: true,
  probe: async () => ({}),
  diff: ({ nodes }) =>
    nodes.length === 0 ? undefined : { summary: nodes.map(({ name }) => deletion(name)), data: undefined },
  apply: (host, args) =>
    leaveInTurn(args.nodes, (node) =>
      leave(
        clientFor(host, args),
        { ...node, keepsToken: node.name === args.joining_agent },
        args.member_timeout,
      ),
    ),
  result: () => ({ nodes: [] }),
})
