import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, int, name, text } from 'tsplay/kit'
import {
  answersArgument,
  errorsArgument,
  groupsArgument,
  hostsArgument,
  sizesArgument,
  viewOf,
} from 'tsplay/roles/lib/cluster/cluster-args.js'
import { silentServers } from 'tsplay/roles/lib/membership/joining.js'
import {
  type Choice,
  chooseMembers,
  emptyMembership,
  type Membership,
  type Refused,
  removals,
  requestProblem,
  resetStages,
} from 'tsplay/roles/lib/membership/members.js'
import { reportPools } from 'tsplay/roles/lib/membership/pool-report.js'
import { readSpares, withoutApi } from 'tsplay/roles/lib/membership/spares.js'
import { volumesArgument } from 'tsplay/roles/lib/volumes/loss.js'

export const kubeMembershipModule = defineControl({
  name: 'kube_membership',
  doc: {
    summary: 'Decide which hosts join a cluster and which nodes leave it',
    description:
      'Changes as few nodes as possible: existing nodes stay, and the last hosts without volumes leave first. ' +
      'Without `answers`, it only checks the request. Changes nothing.',
    examples: [
      '- kube_membership: { removes: surplus, answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", groups: "<%= groups %>", pool: gpu, replicas: 5 }\n  register: members',
    ],
  },
  args: z.strictObject({
    removes: z.enum(removals).describe('Which nodes leave.'),
    reset: z.enum(resetStages).nullable().default(null).describe('With `named`: the part of a reset.'),
    rejoins: bool.default(false).describe('With `reset`: the hosts join again.'),
    names: z.array(name).default([]).describe('With `named`: names of nodes or of hosts.'),
    old: z.array(text).default([]).describe('With `old`: names of hosts or groups.'),
    pool: name.nullable().default(null).describe('A group of agents. Default: the whole inventory.'),
    replicas: int.nullable().default(null).describe('The size of the pool.'),
    prune: bool.default(false).describe('Also remove nodes that are not in the inventory.'),
    limit: z.array(text).nullable().default(null).describe('The hosts that may join or leave. Default: all.'),
    hosts: hostsArgument,
    groups: groupsArgument,
    sizes: sizesArgument,
    server_group: name.default('server').describe('The group of the servers.'),
    agent_group: name.default('agent').describe('The group of the agents.'),
    cluster: text.default('').describe('`cluster_context`'),
    release: text.nullable().default(null).describe('The release of new nodes.'),
    external_database: bool.default(false).describe('Whether the cluster uses an external database.'),
    answers: answersArgument.optional(),
    errors: errorsArgument,
    volumes: volumesArgument,
    installed: z
      .record(z.string(), bool)
      .default({})
      .describe('Whether each reachable host has an installation.'),
    spares: z
      .looseObject({
        json: z.string().nullish().describe('The ConfigMap, or null if it cannot be read.'),
      })
      .nullable()
      .default({})
      .transform((answer) => (answer ? readSpares(answer.json) : withoutApi))
      .describe('The result of reading the ConfigMap `tsplay-spares`, or null if the API is down.'),
    untouched: z.array(text).default([]).describe('The empty hosts on which no join has begun.'),
    leaving: z.string().default('').describe('The ConfigMap `tsplay-leaving`, as JSON.'),
    active: z.array(text).default([]).describe('The hosts of the run that have not failed.'),
    joined: bool.default(false).describe('Fail unless all successors are nodes.'),
    report: bool.default(false).describe('Only show the nodes of the pools.'),
  }),
  readOnly: true,
  run({
    answers,
    server_group: serverGroup,
    agent_group: agentGroup,
    external_database: externalDatabase,
    ...args
  }) {
    const failure = ({ problem }: Refused) =>
      new ModuleFailure(problem)
        .coded('pool')
        .concluding(args.joined ? 'No node was removed' : 'Nothing was changed')
    const named = (isServer: boolean) =>
      args.hosts.filter(({ server }) => server === isServer).map(({ name }) => name)
    const request = { ...args, serverGroup, externalDatabase, servers: named(true), agents: named(false) }
    const refused = requestProblem(request)
    if (refused) throw failure(refused)
    if (answers === undefined) return { fields: { ...emptyMembership, api_host: null } }
    const view = viewOf(answers, args.hosts)
    if (args.report && view.answering.length === 0)
      throw failure({ problem: silentServers(request.servers, args.errors) })
    const choice: Choice | Refused = args.report
      ? { members: {} }
      : chooseMembers(request, { ...args, ...view })
    if ('problem' in choice) throw failure(choice)
    const showsPools = ['surplus', 'old'].includes(args.removes) && !args.joined
    const says = [
      ...(showsPools ? reportPools({ ...request, ...view, agentGroup }) : []),
      ...(choice.says ?? []),
    ]
    const members: Membership = { ...emptyMembership, ...choice.members }
    const staying = view.answering.find((host) => !members.first.includes(`host/${host}`))
    return {
      fields: { ...members, api_host: staying ?? view.answering[0] ?? null },
      ...(says.length > 0 && { says }),
      warnings: choice.warnings ?? [],
    }
  },
})
