import { defineModule, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { restoreSizes } from 'tsplay/roles/lib/applications/packaged.js'
import { cordonLabel } from 'tsplay/roles/lib/cluster/marks.js'
import { patch } from 'tsplay/roles/lib/kubernetes/api/change.js'
import { list } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { nodeName } from 'tsplay/roles/lib/kubernetes/args.js'

const args = z.strictObject({
  nodes: z.array(nodeName).describe('The names of the nodes. A missing node is skipped.'),
  reason: text.nullable().describe('Why they are cordoned. Null uncordons those that tsplay has cordoned.'),
  ...apiArgs,
})

export const kubeCordon = defineModule({
  name: 'kube_cordon',
  doc: {
    summary: 'Cordon nodes with the label of tsplay, or undo that',
    description:
      'Runs on a server. The label lets a later run uncordon a node, so one patch sets both. A node that someone else has cordoned ' +
      'does not get it. An uncordon also gives CoreDNS and Traefik their former size after a killed drain. Returns `found`: the nodes that exist.',
    examples: ['- kube_cordon: { nodes: [agent-1], reason: reboot, kubectl: <%= kube_kubectl %> }'],
  },
  args,
  canOverlap: true,
  async probe(host, given: z.output<typeof args>) {
    const { nodes } = given
    if (nodes.length === 0) return []
    const name = nodes.length === 1 ? nodes[0] : undefined
    const fields = ['metadata.labels', 'spec.unschedulable']
    const found = await list(clientFor(host, given), 'nodes', { name, fields })
    return found.filter(({ metadata }) => nodes.includes(metadata.name))
  },
  diff({ reason }, found) {
    const names = found
      .filter(({ metadata, spec }) =>
        reason === null ? metadata.labels?.[cordonLabel] !== undefined : !spec?.unschedulable,
      )
      .map(({ metadata }) => metadata.name)
    const summary = names.map((name) => `${reason === null ? 'uncordon' : 'cordon'} node ${name}`)
    return names.length === 0 ? undefined : { summary, data: names }
  },
  async apply(host, given, { data: names }) {
    if (given.reason === null) await restoreSizes(clientFor(host, given))
    const changes = {
      metadata: { labels: { [cordonLabel]: given.reason } },
      spec: { unschedulable: given.reason === null ? null : true },
    }
    await patch(clientFor(host, given), 'nodes', { names }, changes)
    return {}
  },
  result: (_args, found) => ({ found: found.map(({ metadata }) => metadata.name) }),
})
