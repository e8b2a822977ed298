import { defineControl, ModuleFailure, z } from 'tsplay'
import { name } from 'tsplay/kit'
import {
  answersArgument,
  errorsArgument,
  hostsArgument,
  viewOf,
} from 'tsplay/roles/lib/cluster/cluster-args.js'
import { planRemoval } from 'tsplay/roles/lib/membership/removal.js'

export const kubeRemovalPlanModule = defineControl({
  name: 'kube_removal_plan',
  doc: {
    summary: 'Find the nodes to remove from a cluster',
    description:
      'Returns `leave` (the nodes to remove, in order), `api_host` (the server to use) and `nodes` (all nodes). ' +
      'Fails if a node is unknown, or if no server would remain. Changes nothing.',
    examples: [
      '- kube_removal_plan: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", names: [agent-3] }\n  register: removal',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    errors: errorsArgument,
    hosts: hostsArgument,
    names: z.array(name).describe('Nodes to remove: names of nodes or of hosts.'),
  }),
  readOnly: true,
  run({ answers, ...request }) {
    const view = viewOf(answers, request.hosts)
    const found = planRemoval({ ...view, ...request })
    if ('problem' in found)
      throw new ModuleFailure(found.problem).coded('wrong-node').concluding('Nothing was changed')
    const { apiHost, leave, stopFirst } = found.plan
    return { fields: { api_host: apiHost, leave, stop_first: stopFirst, ...view } }
  },
})
