import { defineControl, z } from 'tsplay'
import { taintTexts } from 'tsplay/roles/kube_cluster/lib/marks.js'
import type { NodeObject } from 'tsplay/roles/kube_cluster/lib/types.js'
import { kubeNodeTable } from 'tsplay/roles/kube_node/functions/nodes.js'
import { markChanges } from 'tsplay/roles/kube_node/lib/marks.js'

export const former = defineControl({
  name: 'k3s_node_changes',
  doc: { summary: 'Former name of the function kubeMarkChanges', examples: [] },
  args: z.looseObject({}),
  readOnly: true,
  run(args) {
    const given = args as {
      nodes: NodeObject[]
      name: string
      labels: Record<string, unknown>
      taints?: string[]
    }
    const nodes = given.nodes.map(({ metadata, spec, status }) => ({
      ...metadata,
      taints: taintTexts(spec?.taints ?? []),
      ready: status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ?? false,
      version: status.nodeInfo.kubeletVersion,
    }))
    const marks = { labels: given.labels, taints: given.taints ?? null, ownTaints: {} }
    const { labels, schedulable, settings } = markChanges(
      nodes.find(({ name }) => name === given.name) ?? null,
      marks,
    )
    return {
      fields: { labels, schedulable, differs: settings.length > 0, lines: kubeNodeTable(nodes).slice(1) },
    }
  },
})
