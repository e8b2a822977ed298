import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, port, text, withCode, wrongSetting } from 'tsplay/kit'
import { blockedClients } from 'tsplay/roles/lib/host/firewall/clients.js'
import { clusterArgument, requestOf } from 'tsplay/roles/lib/host/firewall/request.js'
import { restrictingTable, subjects } from 'tsplay/roles/lib/host/firewall/restrictions.js'

export const kubeRestrictionPlanModule = defineControl({
  name: 'kube_restriction_plan',
  doc: {
    summary: 'Plan the table that enforces the lists of sources',
    description:
      'Returns `table`, the file for nftables. Fails if the table would block a client of the API. Changes nothing.',
    examples: [
      "- kube_restriction_plan: { cluster: <%= firewall_cluster %>, subjects: [api], nodes: <%= firewall_node_sources %>, ssh_ports: [22], file: '' }\n  register: plan",
    ],
  },
  args: z.strictObject({
    cluster: clusterArgument.describe('The networks and the lists of the cluster.'),
    subjects: z.array(z.enum(subjects)).describe('What to restrict.'),
    nodes: z
      .strictObject({
        addresses: z.array(text).describe('Addresses and networks.'),
        complete: bool.describe('Whether all nodes are known.'),
      })
      .describe('The addresses of the nodes. Unless they are complete, those of the file stay.'),
    ssh_ports: z.array(port).describe('All ports of sshd, which stay open.'),
    ports: z
      .array(text)
      .nullable()
      .default(null)
      .describe('The ports of the ingress; null keeps those of the file.'),
    connections: z
      .array(text)
      .default([])
      .describe('The connections that must stay: the lines of clients.sh.'),
    file: z.string().describe('The present file of the table.'),
  }),
  readOnly: true,
  run({ cluster, ssh_ports: sshPorts, ports: ingress, file: previous, connections, ...rest }) {
    const request = { ...rest, cluster: requestOf(cluster), sshPorts, ingress, previous }
    const clients = blockedClients(request, connections)
    if (clients.length === 0) return { fields: { table: restrictingTable(request) } }
    const problem = wrongSetting(
      'firewall_api_from',
      `firewall_api_from would block current clients of the API: ${clients.join(', ')}`,
      'Add them to the list',
      { text: 'Or block them', repeat: true, options: { firewall_cut_clients: true } },
    )
    throw new ModuleFailure(withCode('firewall', problem))
  },
})
