import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, commandText, hostList } from 'tsplay/kit'
import {
  answersArgument,
  groupsArgument,
  hostsArgument,
  sizesArgument,
  viewOf,
} from 'tsplay/roles/lib/cluster/cluster-args.js'
import { beyondSize, sizesProblem, spareWithoutApi } from 'tsplay/roles/lib/membership/pool-sizes.js'
import { doubtfulFirst } from 'tsplay/roles/lib/state/skip/doubt.js'

export const kubeSpareHostsModule = defineControl({
  name: 'kube_spare_hosts',
  doc: {
    summary: 'Find the hosts that their pools do not need',
    description:
      'Returns `spare`: the hosts that are not nodes and must not join, and `problems`: a text for each node beyond the size of its pool.',
    examples: [
      '- kube_spare_hosts: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", groups: "<%= groups %>", sizes: [{ pool: gpu, size: 2 }] }\n  register: pools',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    hosts: hostsArgument,
    groups: groupsArgument,
    sizes: sizesArgument,
    installed: z
      .record(z.string(), bool)
      .default({})
      .describe('Without answers: whether each reachable host has an installation.'),
  }),
  readOnly: true,
  run({ answers, hosts, groups, sizes, installed }) {
    const agents = hosts.filter(({ server }) => !server).map(({ name }) => name)
    const problem = sizesProblem(sizes, { groups, agents, pool: null, replicas: null })
    if (problem !== undefined) throw new ModuleFailure(problem).coded('wrong-setting')
    const view = viewOf(answers, hosts)
    const nodes = view.nodes.flatMap(({ host }) => host ?? [])
    const surplus =
      answers.length > 0
        ? beyondSize(sizes, doubtfulFirst(groups, view.nodes, hosts), nodes)
        : spareWithoutApi(sizes, groups, installed)
    const spare = surplus.filter((host) => !nodes.includes(host))
    const problems = surplus
      .filter((host) => nodes.includes(host))
      .map(
        (host) =>
          `${host}: its pool has more nodes than cluster_pool_sizes declares; ${commandText('scale')} removes the surplus`,
      )
    const says = [...(spare.length > 0 ? [`spare hosts: ${hostList(spare)}`] : []), ...problems]
    return { fields: { spare, problems }, ...(says.length > 0 && { says }) }
  },
})
