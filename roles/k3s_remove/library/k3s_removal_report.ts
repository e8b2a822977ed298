import { defineControl, z } from 'tsplay'
import { bool, name, text } from 'tsplay/kit'
import { answersArgument, hostsArgument, viewOf } from 'tsplay/roles/k3s_cluster/lib/cluster-args.js'
import { reportRemoval } from '../lib/removal-report.js'

export const k3sRemovalReportModule = defineControl({
  name: 'k3s_removal_report',
  doc: {
    summary: 'Show the nodes of a cluster after a removal, and the remaining steps',
    examples: [
      '- k3s_removal_report: { answers: "<%= k3s_answers %>", hosts: "<%= k3s_inventory_hosts %>", removed: "<%= k3s_removed_nodes %>", endpoint: 10.0.0.10 }',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    hosts: hostsArgument,
    removed: z
      .array(z.looseObject({ name, host: name.nullable(), server: bool, addresses: z.array(text) }))
      .describe('The removed nodes, from `leave` of `k3s_removal_plan`.'),
    unreachable: z
      .array(name)
      .default([])
      .describe('Hosts that were unreachable, so k3s is still installed there.'),
    endpoint: text.describe('`api_endpoint`'),
  }),
  readOnly: true,
  run({ answers, hosts, ...rest }) {
    const lines = reportRemoval({ ...viewOf(answers, hosts), ...rest })
    return { fields: { lines }, says: lines }
  },
})
