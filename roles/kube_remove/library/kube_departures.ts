import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import {
  answersArgument,
  groupsArgument,
  hostsArgument,
  sizesArgument,
  viewOf,
} from 'tsplay/roles/lib/cluster/cluster-args.js'
import { planDepartures } from 'tsplay/roles/lib/membership/departures.js'
import { beyondSize } from 'tsplay/roles/lib/membership/pool-sizes.js'
import { lossCounter, volumesArgument } from 'tsplay/roles/lib/volumes/loss.js'

export const kubeDepartures = defineControl({
  name: 'kube_departures',
  doc: {
    summary: 'Find the nodes that left the inventory, or exceed the size of their pool',
    description:
      'Returns `departed` and `surplus`, which leave, and `warnings` about nodes that stay. Fails if the inventory is for another cluster. Changes nothing.',
    examples: [
      '- kube_departures: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", groups: "<%= groups %>", cluster: shop }\n  register: found',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    hosts: hostsArgument,
    groups: groupsArgument,
    sizes: sizesArgument,
    volumes: volumesArgument,
    cluster: text.describe('`cluster_context`'),
    prune: bool.default(false).describe('Remove the nodes that left the inventory.'),
    limit: z.array(text).nullable().default(null).describe('The hosts of `--limit`.'),
    leaving: z.string().default('').describe('The ConfigMap `tsplay-leaving`, as JSON.'),
  }),
  readOnly: true,
  run({ answers, groups, sizes, volumes, ...request }) {
    const { nodes } = viewOf(answers, request.hosts)
    const members = nodes.flatMap(({ host }) => host ?? [])
    const surplus = beyondSize(sizes, groups, members, lossCounter(volumes, nodes))
    const { problems, warnings, ...found } = planDepartures({ ...request, nodes, surplus })
    if (problems.length > 0)
      throw new ModuleFailure(problems).coded('unidentified-host').concluding('Nothing was changed')
    const isDown = answers.length === 0 && request.hosts.some(({ identity }) => identity?.joined)
    const unknown =
      'no API server is reachable, so no node is removed: repeat the command once the cluster runs'
    return { fields: { ...found, warnings: isDown ? [unknown] : warnings } }
  },
})
