import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, commandText, int, name, optionText, type Problem, type Reason, text } from 'tsplay/kit'
import {
  answersArgument,
  errorsArgument,
  groupsArgument,
  hostsArgument,
  sizesArgument,
  viewOf,
} from 'tsplay/roles/lib/cluster/cluster-args.js'
import { type PoolSizes, sizesLine } from 'tsplay/roles/lib/inventory/pool-sizes.js'
import { joinAddress, joinProblem, silentServers } from 'tsplay/roles/lib/membership/joining.js'
import { choosePool } from 'tsplay/roles/lib/membership/pool.js'
import { reportPools } from 'tsplay/roles/lib/membership/pool-report.js'
import { beyondSize, sizesProblem } from 'tsplay/roles/lib/membership/pool-sizes.js'
import { planJoins } from 'tsplay/roles/lib/membership/replacement.js'
import { identityProblem, planScale, type ScalePlan } from 'tsplay/roles/lib/membership/scale.js'
import { doubtfulFirst, doubtfulHosts, doubtText } from 'tsplay/roles/lib/state/skip/doubt.js'
import { lossCounter, volumesArgument } from 'tsplay/roles/lib/volumes/loss.js'

export const kubeScalePlanModule = defineControl({
  name: 'kube_scale_plan',
  doc: {
    summary: 'Plan which hosts join a cluster and which leave it',
    description:
      'Changes as few nodes as possible: existing nodes stay, and the last hosts without volumes leave first. Returns lists of hosts: ' +
      '`join`, `leave`, `stay` and `idle`; `unlisted`: nodes that are not in the inventory; `action`: what happens to each ' +
      'host. Without `answers`, it only checks `pool` and `replicas`; with `report`, it only shows the nodes. Changes nothing.',
    examples: [
      '- kube_scale_plan: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", groups: "<%= groups %>", pool: gpu, replicas: 5 }\n  register: plan',
    ],
  },
  args: z.strictObject({
    answers: answersArgument.optional(),
    errors: errorsArgument,
    hosts: hostsArgument,
    groups: groupsArgument,
    sizes: sizesArgument,
    volumes: volumesArgument,
    limit: z.array(text).optional().describe('The hosts that may join or leave. Default: all.'),
    server_group: name.default('server').describe('The group of the servers.'),
    agent_group: name.default('agent').describe('The group of the agents.'),
    pool: name.nullable().default(null).describe('Group of agents to resize. Default: the whole inventory.'),
    replicas: int
      .nullable()
      .default(null)
      .describe('Number of hosts of the pool that should be nodes. Default: all.'),
    release: text.nullable().default(null).describe('The release of new nodes.'),
    external_database: bool.default(false).describe('Whether the cluster uses an external database.'),
    endpoint: text.default('').describe('`api_endpoint`'),
    prune: bool.default(false).describe('Also remove nodes that are not in the inventory.'),
    replacement: z
      .looseObject({
        old: z.array(text).describe('The hosts to replace.'),
        successors: z.array(text).describe('The hosts that are the pool afterwards.'),
      })
      .optional()
      .describe(
        'The result of `kube_replacement_plan`. Its successors join, and no node of the pool leaves.',
      ),
    report: bool.default(false).describe('Only show the nodes.'),
  }),
  readOnly: true,
  run({
    answers,
    hosts,
    groups,
    server_group: serverGroup,
    agent_group: agentGroup,
    pool,
    replicas,
    ...rest
  }) {
    const servers = hosts.filter(({ server }) => server).map(({ name }) => name)
    const agents = hosts.filter(({ server }) => !server).map(({ name }) => name)
    const chosen = choosePool({ groups, serverGroup, servers, agents, pool, replicas })
    if ('problem' in chosen) throw planError(chosen.problem)
    const conflict = sizesProblem(rest.sizes, { groups, agents, pool, replicas })
    if (conflict !== undefined) throw planError(conflict)
    if (answers === undefined) return {}
    const view = viewOf(answers, hosts)
    if (view.answering.length === 0) throw planError(silentServers(servers, rest.errors))
    const lines = reportPools({ ...view, groups, serverGroup, agentGroup, agents, pool })
    if (rest.report) return { fields: { lines }, says: lines }
    const losses = lossCounter(rest.volumes, view.nodes)
    const pools = doubtfulFirst(groups, view.nodes, hosts)
    const doubtful = doubtfulHosts(view.nodes, hosts)
    const unwanted = beyondSize(
      rest.sizes,
      pools,
      view.nodes.flatMap(({ host }) => host ?? []),
      losses,
    )
    const plan = rest.replacement
      ? planJoins(rest.replacement, view.nodes)
      : planScale({
          ...view,
          candidates: pool === null ? chosen.candidates : pools[pool]!,
          unread: hosts.filter(({ identity }) => identity === null).map(({ name }) => name),
          unwanted,
          losses,
          limit: rest.limit,
          replicas: replicas ?? undefined,
        })
    const { release, external_database: externalDatabase } = rest
    const problem =
      identityProblem(plan, view.nodes, hosts, rest.prune) ??
      joinProblem({ ...view, join: plan.join, servers, release, externalDatabase })
    if (problem !== undefined) throw planError(problem)
    const isUndeclared =
      replicas !== null && replicas < chosen.candidates.length && !rest.sizes.some(([name]) => name === pool)
    const action = Object.fromEntries(
      (['join', 'leave', 'stay', 'idle'] as const).flatMap((key) =>
        plan[key].map((host) => [host, key] as const),
      ),
    )
    return {
      fields: {
        ...plan,
        action,
        api_host: view.answering[0],
        join_address: joinAddress(rest.endpoint, hosts, view.answering),
        ...view,
      },
      says: [
        ...lines,
        ...describeChanges(
          { ...plan, join: plan.join.filter((host) => !doubtful.includes(host)) },
          rest.prune,
        ),
      ],
      warnings: [
        ...(isUndeclared ? [sizeWarning([...rest.sizes, [pool!, replicas]])] : []),
        ...(rest.prune ? [] : unlistedWarnings(plan, doubtful)),
      ],
    }
  },
})

const describeChanges = ({ join, leave, unlisted }: ScalePlan, prune: boolean): string[] => [
  ...(join.length > 0 ? [`to join: ${join.join(', ')}`] : []),
  ...(leave.length > 0 ? [`to leave, in this order: ${leave.join(', ')}`] : []),
  ...(prune && unlisted.length > 0 ? [`not in the inventory: ${unlisted.join(', ')}; will be removed`] : []),
]

const unlistedWarnings = ({ unlisted }: ScalePlan, doubtful: readonly string[]): string[] => {
  if (doubtful.length > 0) return [doubtText(unlisted, doubtful)]
  return unlisted.length > 0
    ? [`not in the inventory: ${unlisted.join(', ')}; to remove them, add ${optionText('prune')}`]
    : []
}

const sizeWarning = (sizes: PoolSizes): Problem => ({
  cause: `the next ${commandText('cluster')} joins all hosts of the pool`,
  remedies: [{ text: 'To keep this size, set in the inventory', lines: [sizesLine(sizes)] }],
})

const planError = (problem: Reason) =>
  new ModuleFailure(problem).coded('pool').concluding('Nothing was changed')
