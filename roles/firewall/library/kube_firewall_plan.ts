import { defineControl, z } from 'tsplay'
import { port, text } from 'tsplay/kit'
import {
  allowedByFirewalld,
  firewalldChanges,
  podZoneOf,
  richRules,
} from 'tsplay/roles/lib/host/firewall/firewalld.js'
import { allowedByNftables, closingRules, openingRules } from 'tsplay/roles/lib/host/firewall/nftables.js'
import { firewallTable } from 'tsplay/roles/lib/host/firewall/open-ports.js'
import { clusterArgument, requestOf } from 'tsplay/roles/lib/host/firewall/request.js'
import { withoutSsh } from 'tsplay/roles/lib/host/firewall/ssh.js'
import { allowedByUfw, ufwChanges } from 'tsplay/roles/lib/host/firewall/ufw.js'

const args = z.strictObject({
  cluster: clusterArgument
    .optional()
    .describe('The nodes and networks of the cluster. Without it, all rules of tsplay are removed.'),
  comment: text.describe('Comment that identifies the rules of tsplay.'),
  ssh_port: port.default(22).describe('Port of sshd, which stays open.'),
  ssh_ports: z
    .array(port)
    .default([])
    .describe('All ports of sshd. No range and no rule for pods opens them.'),
  ufw_version: text.default('').describe('The output of `ufw version`.'),
  ufw: z
    .array(
      z.looseObject({
        action: text,
        direction: text,
        from: text,
        to: text,
        port: text,
        proto: text,
        comment: text,
      }),
    )
    .optional()
    .describe('The rules of ufw, as module `ufw` reports them.'),
  firewalld: text.optional().describe('The output of `firewall-cmd --list-all-policies`.'),
  firewalld_zones: text.default('').describe('The output of `firewall-cmd --list-all-zones`.'),
  nftables: z
    .array(z.looseObject({ comment: text, rule: text }))
    .optional()
    .describe("The rules of tsplay's table, as module `nftables` reports them."),
})

type Fields = {
  table: ReturnType<typeof firewallTable>
  ufw?: ReturnType<typeof ufwChanges>
  firewalld?: { policies: ReturnType<typeof richRules>; changes: string[]; zone_sources: readonly string[] }
  nftables?: { close: ReturnType<typeof closingRules>; open: ReturnType<typeof openingRules> }
}

export const kubeFirewallPlanModule = defineControl({
  name: 'kube_firewall_plan',
  doc: {
    summary: 'Plan the firewall rules that a node needs',
    description:
      'Returns `table`, the allowed connections, and the necessary changes for `ufw`, `firewalld` and `nftables`. Changes nothing.',
    examples: [
      '- kube_firewall_plan: { cluster: <%= firewall_cluster %>, comment: tsplay k3s, ufw: <%= firewall_now.rules %> }\n  register: plan',
    ],
  },
  args,
  readOnly: true,
  run({
    cluster,
    comment,
    ssh_port: sshPort,
    ssh_ports: sshPorts,
    ufw_version: version,
    ufw,
    firewalld,
    firewalld_zones: zones,
    nftables,
  }) {
    const allowed = [
      ...allowedByUfw(ufw ?? [], comment),
      ...allowedByFirewalld(firewalld ?? ''),
      ...allowedByNftables(nftables ?? []),
    ]
    const lines = cluster === undefined ? [] : firewallTable({ ...requestOf(cluster), allowed })
    const table = lines.map((line) => ({
      ...line,
      ports: line.ports.flatMap((each) => withoutSsh(each, sshPorts)),
    }))
    const networks = cluster?.networks ?? []
    const ufwOptions = { comment, sshPort, sshPorts, version }
    const fields: Fields = { table }
    if (ufw !== undefined) fields.ufw = ufwChanges(table, networks, ufw, ufwOptions)
    if (firewalld !== undefined) {
      const policies = richRules(table, networks, sshPorts)
      const zone = podZoneOf(networks, zones)
      const changes = [...firewalldChanges(policies, firewalld), ...(zone.reloads ? ['reload'] : [])]
      fields.firewalld = { policies, changes, zone_sources: zone.sources }
    }
    if (nftables !== undefined)
      fields.nftables = {
        close: closingRules(table, networks, ufwOptions),
        open: openingRules(table, networks, sshPorts),
      }
    return { fields }
  },
})
