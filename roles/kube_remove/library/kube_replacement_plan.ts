import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, int, name, type Reason, text } from 'tsplay/kit'
import {
  answersArgument,
  errorsArgument,
  groupsArgument,
  hostsArgument,
  sizesArgument,
  viewOf,
} from 'tsplay/roles/lib/cluster/cluster-args.js'
import { silentServers } from 'tsplay/roles/lib/membership/joining.js'
import { chooseSuccessors, dividePool, successorsProblem } from 'tsplay/roles/lib/membership/replacement.js'

export const kubeReplacementPlanModule = defineControl({
  name: 'kube_replacement_plan',
  doc: {
    summary: 'Plan the replacement of the old nodes of a pool',
    description:
      'Returns lists of hosts: `old`, `leave` (the old hosts that are nodes) and `successors` (the pool afterwards); and ' +
      '`successor_nodes`, the names of their nodes. Without `answers`, it only checks the request. Changes nothing.',
    examples: [
      '- kube_replacement_plan: { hosts: "<%= kube_inventory_hosts %>", groups: "<%= groups %>", pool: gpu, replicas: 2, old: [gpu_2024] }\n  register: plan',
    ],
  },
  args: z.strictObject({
    answers: answersArgument.optional(),
    errors: errorsArgument,
    hosts: hostsArgument,
    groups: groupsArgument,
    sizes: sizesArgument,
    server_group: name.default('server').describe('The group of the servers.'),
    pool: name.nullable().default(null).describe('A group of agents, with the old and the new hosts.'),
    replicas: int.nullable().default(null).describe('The size of the pool. Default: the one in `sizes`.'),
    old: z.array(text).default([]).describe('The hosts to replace: names of hosts or groups.'),
    active: z.array(text).default([]).describe('The hosts of the run that have not failed.'),
    joined: bool.default(false).describe('Fail unless all successors are nodes.'),
  }),
  readOnly: true,
  run({ answers, errors, hosts, server_group: serverGroup, active, joined, ...request }) {
    const planError = (problem: Reason) =>
      new ModuleFailure(problem)
        .coded('pool')
        .concluding(joined ? 'No node was removed' : 'Nothing was changed')
    const servers = hosts.filter(({ server }) => server).map(({ name }) => name)
    const agents = hosts.filter(({ server }) => !server).map(({ name }) => name)
    const pool = dividePool({ ...request, serverGroup, servers, agents })
    if ('problem' in pool) throw planError(pool.problem)
    if (answers === undefined) return {}
    const { answering, nodes } = viewOf(answers, hosts)
    if (answering.length === 0) throw planError(silentServers(servers, errors))
    const plan = { old: pool.old, successors: chooseSuccessors(pool, nodes) }
    const problem = successorsProblem(plan, nodes, active, joined, request.groups.tsplay_skipped)
    if (problem !== undefined) throw planError(problem)
    const names = new Map(nodes.map((node) => [node.host, node.name]))
    const leave = plan.old.filter((host) => names.has(host))
    return {
      fields: { ...plan, leave, successor_nodes: plan.successors.flatMap((host) => names.get(host) ?? []) },
      says: [
        `to leave: ${leave.join(', ') || 'none'}`,
        `${request.pool} afterwards: ${plan.successors.join(', ') || 'no nodes'}`,
      ],
    }
  },
})
