import { defineControl, z } from 'tsplay'
import { bool, name, text } from 'tsplay/kit'
import { answersArgument, hostsArgument, viewOf } from 'tsplay/roles/lib/cluster/cluster-args.js'
import { isGiven } from 'tsplay/roles/lib/cluster/given.js'
import { reportRemoval } from 'tsplay/roles/lib/membership/removal-report.js'

export const kubeRemovalReportModule = defineControl({
  name: 'kube_removal_report',
  doc: {
    summary: 'Show the nodes of a cluster after a removal, and the remaining steps',
    examples: [
      '- kube_removal_report: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", removed: "<%= kube_removed_nodes %>", distribution: k3s, endpoint: 10.0.0.10 }',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    hosts: hostsArgument,
    removed: z
      .array(z.looseObject({ name, host: name.nullable(), server: bool, addresses: z.array(text) }))
      .describe('The removed nodes, from `leave` of `kube_removal_plan`.'),
    unreachable: z
      .array(name)
      .default([])
      .describe('Hosts that were unreachable, so the distribution is still installed there.'),
    returning: z
      .array(name)
      .nullable()
      .default(null)
      .describe('After a reset: the hosts that will join again.'),
    distribution: text.describe('Name of the distribution, for messages.'),
    endpoint: text.describe('`api_endpoint`'),
  }),
  readOnly: true,
  run({ answers, hosts, endpoint, ...rest }, { scope }) {
    // The default moves to another server by itself.
    const isFixed = ['api_endpoint', 'k3s_registration_address', 'master_ip'].some((each) =>
      isGiven(scope, each),
    )
    const lines = reportRemoval({ ...viewOf(answers, hosts), ...rest, endpoint: isFixed ? endpoint : '' })
    return { fields: { lines }, says: lines }
  },
})
