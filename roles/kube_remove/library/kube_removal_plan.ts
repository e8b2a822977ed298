import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, name } from 'tsplay/kit'
import {
  answersArgument,
  errorsArgument,
  hostsArgument,
  viewOf,
} from 'tsplay/roles/kube_cluster/lib/cluster-args.js'
import { planRemoval } from '../lib/removal.js'

export const kubeRemovalPlanModule = defineControl({
  name: 'kube_removal_plan',
  doc: {
    summary: 'Plan the removal of nodes from a cluster',
    description:
      'Returns `leave` (the nodes to remove, in order), `api_host` (the server to use) and `nodes` (all nodes). Fails if a node ' +
      'is unknown, if no server would remain, or if etcd would lose its majority. Changes nothing.',
    examples: [
      '- kube_removal_plan: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", names: [agent-3] }\n  register: removal',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    errors: errorsArgument,
    hosts: hostsArgument,
    names: z.array(name).describe('Nodes to remove: names of nodes or of hosts.'),
    force: bool
      .default(false)
      .describe('Remove the nodes even if the next failure would then stop the cluster.'),
  }),
  readOnly: true,
  run({ answers, hosts, names, force, errors }) {
    const view = viewOf(answers, hosts)
    const found = planRemoval({ ...view, hosts, names, force, errors })
    if ('problem' in found) throw new ModuleFailure(`${found.problem}. Nothing was changed`)
    const { apiHost, leave, stopFirst } = found.plan
    return { fields: { api_host: apiHost, leave, stop_first: stopFirst, ...view } }
  },
})
