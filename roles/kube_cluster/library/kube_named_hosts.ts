import { defineControl, ModuleFailure, z } from 'tsplay'
import { name } from 'tsplay/kit'
import { answersArgument, hostsArgument, viewOf } from 'tsplay/roles/lib/cluster/cluster-args.js'
import { namedHost } from 'tsplay/roles/lib/membership/select/selection.js'

export const kubeNamedHostsModule = defineControl({
  name: 'kube_named_hosts',
  doc: {
    summary: 'Find the hosts of nodes',
    description:
      'Returns `hosts`. Fails if a name is unknown, ambiguous, or outside the run. Changes nothing.',
    examples: [
      '- kube_named_hosts: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", names: [agent-3], active: [agent-3] }',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    hosts: hostsArgument,
    names: z.array(name).describe('Names of nodes or of hosts.'),
    etcd_hosts: z.array(name).default([]).describe('The members of a separate etcd.'),
    active: z.array(name).describe('The hosts of the run.'),
  }),
  readOnly: true,
  run({ answers, hosts, names, etcd_hosts: etcdHosts, active }) {
    const { nodes } = viewOf(answers, hosts)
    const found = names.map((each) => namedHost(each, { nodes, hosts, etcdHosts, active }))
    const problems = found.flatMap((each) => (typeof each === 'string' ? [] : [each.problem]))
    if (problems.length > 0)
      throw new ModuleFailure(problems).coded('wrong-node').concluding('Nothing was changed')
    return { fields: { hosts: found.filter((each) => typeof each === 'string') } }
  },
})
