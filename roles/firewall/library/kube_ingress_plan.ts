import { defineControl, z } from 'tsplay'
import { port, text } from 'tsplay/kit'
import { clusterArgument, requestOf } from '../lib/request.js'
import { webTable } from '../lib/web.js'

export const kubeIngressPlanModule = defineControl({
  name: 'kube_ingress_plan',
  doc: {
    summary: 'Plan the rules of firewall_web_enforce',
    description: 'Returns `table`, the file for nftables. Changes nothing.',
    examples: [
      "- kube_ingress_plan: { cluster: <%= firewall_cluster %>, ssh_ports: [22], ports: [], file: '' }\n  register: plan",
    ],
  },
  args: z.strictObject({
    cluster: clusterArgument.describe('The nodes and networks of the cluster.'),
    ssh_ports: z.array(port).describe('All ports of sshd, which stay open.'),
    ports: z
      .array(text)
      .nullable()
      .default(null)
      .describe('The ports of the ingress; null keeps those of the file.'),
    file: z.string().describe('The present file of the table.'),
  }),
  readOnly: true,
  run: ({ cluster, ssh_ports: sshPorts, ports, file }) => ({
    fields: { table: webTable(requestOf(cluster), sshPorts, ports, file) },
  }),
})
