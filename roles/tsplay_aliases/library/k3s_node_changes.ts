import { defineControl, z } from 'tsplay'
import { kubeNodeChanges } from 'tsplay/roles/kube_cluster/functions/labels.js'
import type { NodeObject } from 'tsplay/roles/kube_cluster/lib/types.js'
import { kubeNodeLines } from 'tsplay/roles/kube_node/functions/nodes.js'

export const former = defineControl({
  name: 'k3s_node_changes',
  doc: { summary: 'Former name of the function kubeNodeChanges', examples: [] },
  args: z.looseObject({}),
  readOnly: true,
  run(args) {
    const given = args as {
      nodes: NodeObject[]
      name: string
      labels: Record<string, unknown>
      taints?: string[]
    }
    const changes = kubeNodeChanges({
      kube_listed_nodes: given.nodes,
      kube_node_name: given.name,
      kube_wanted_labels: given.labels,
      k3s_node_taints: given.taints ?? null,
    })
    return { fields: { ...changes, lines: kubeNodeLines({ kube_listed_nodes: given.nodes }) } }
  },
})
