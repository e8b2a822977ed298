import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, seconds, text } from 'tsplay/kit'
import { readMembers, spareProblem } from 'tsplay/roles/lib/kubeadm/members.js'

export const kubeadmQuorum = defineModule({
  name: 'kubeadm_quorum',
  doc: {
    summary: 'Check that etcd can spare the member of a server',
    description:
      'Runs on a server. Fails unless every other member is healthy and votes, also if etcd does not answer. Changes nothing.',
    examples: ['- kubeadm_quorum: { name: server-1, addresses: [192.0.2.11], local: true }'],
  },
  args: z.strictObject({
    name: text.describe('Name of the node.'),
    addresses: z.array(text).describe('Its addresses.'),
    local: bool
      .default(false)
      .describe('The task runs on that server. A member that does not run can always be spared.'),
    timeout: seconds.default(10).describe('Time limit of each request to etcd, in seconds.'),
  }),
  async probe(host, args) {
    const list = await readMembers(host, args.timeout)
    const problem = args.local && list.stopped ? undefined : spareProblem(list, args)
    if (problem !== undefined)
      throw new ModuleFailure([`${args.name} cannot be changed now: ${problem}`]).coded('member-down')
    return {}
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
})
