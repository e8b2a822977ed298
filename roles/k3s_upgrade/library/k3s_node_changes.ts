import { defineControl, z } from 'tsplay'
import { name, text } from 'tsplay/kit'
import { type NodeObject, nodeChanges, nodeLine } from '../lib/node-changes.js'

export const k3sNodeChangesModule = defineControl({
  name: 'k3s_node_changes',
  doc: {
    summary: 'Compare the labels and taints of a node with the inventory',
    description:
      'Returns `differs` (whether something must change), `labels` and `schedulable` (arguments for the module ' +
      '`k8s_node`) and `lines` (a description of all nodes). Changes nothing.',
    examples: [
      '- k3s_node_changes:\n    nodes: <%= fromJson(listed.stdout).items %>\n    name: agent-1\n    labels: { pool: gpu }\n  register: changes',
    ],
  },
  args: z.strictObject({
    nodes: z
      .array(z.looseObject({ metadata: z.looseObject({ name }) }))
      .describe('`items` of `kubectl get nodes -o json`.'),
    name: name.describe('The node to compare.'),
    labels: z
      .record(z.string(), z.coerce.string().nullable())
      .describe('Requested labels; null removes a label.'),
    taints: z
      .array(text)
      .optional()
      .describe('Requested taints, as key=value:effect. Default: taints are not changed.'),
  }),
  readOnly: true,
  run({ nodes: given, name, ...wanted }) {
    const nodes = given as unknown as NodeObject[]
    const node = nodes.find(({ metadata }) => metadata.name === name)
    const changes = node && nodeChanges(node, wanted)
    return {
      fields: {
        ...(changes ?? { labels: {}, schedulable: false, differs: false }),
        lines: nodes.map(nodeLine),
      },
    }
  },
})
