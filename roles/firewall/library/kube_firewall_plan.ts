import { defineControl, z } from 'tsplay'
import { bool, ipVersion, isCidr, port, text } from 'tsplay/kit'
import { portsArgument, portsText } from 'tsplay/roles/kube_cluster/lib/ports.js'
import { allowedByFirewalld, firewalldChanges, podZoneOf, richRules } from '../lib/firewalld.js'
import { allowedByNftables, closingRules, openingRules } from '../lib/nftables.js'
import { type FirewallRequest, firewallTable } from '../lib/open-ports.js'
import { readPeer } from '../lib/sources.js'
import { withoutSsh } from '../lib/ssh.js'
import { allowedByUfw, ufwChanges } from '../lib/ufw.js'
import { webTable } from '../lib/web.js'

const texts = z.array(text)
const isSource = (value: string) => value === 'any' || ipVersion(value) !== null || isCidr(value)
/** The schema of the role's `firewall_*_from` variables. */
const sources = z
  .array(text.refine(isSource, "must be an address, a network such as 192.0.2.0/24, or 'any'"))
  .default([])
const peer = z.strictObject({
  host: text,
  server: bool,
  node_ips: texts,
  external_ips: texts,
  address: text,
  facts: z
    .looseObject({
      default_ipv4: z.looseObject({ address: text.nullable() }).optional(),
      default_ipv6: z.looseObject({ address: text.nullable() }).optional(),
    })
    .nullable()
    .describe('The facts `network` of the host; null if they were not gathered.'),
})
const cluster = z.strictObject({
  ports: portsArgument.describe(portsText),
  peers: z.array(peer).describe('The other nodes.'),
  node_networks: z
    .array(text.refine(isCidr, 'must be a network such as 192.0.2.0/24'))
    .default([])
    .describe('Networks whose hosts all count as nodes.'),
  networks: texts.describe('Networks of pods and services.'),
  endpoint_port: port.describe('Port of `api_endpoint`.'),
  load_balancers: texts.default([]).describe('Addresses of load balancers in front of the servers.'),
  vrrp: bool.default(false).describe('Whether the servers share a virtual address.'),
  api_from: sources.describe('Addresses and networks that may use the API, or `any`.'),
  node_ports_from: sources.describe(
    'Addresses and networks that may use the node ports of Services, or `any`.',
  ),
  node_port_range: text.default('30000-32767').describe('`service-node-port-range`'),
  web_from: sources.describe('Addresses and networks that may use ports 80 and 443, or `any`.'),
  between_nodes: texts.default([]).describe('Additional ports to allow between nodes, such as `179/tcp`.'),
  gone: texts.default([]).describe('Addresses of removed nodes.'),
})

const args = z.strictObject({
  cluster: cluster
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
  web: z
    .strictObject({
      ports: texts.nullable().describe('The ports of the ingress; null keeps those of the file.'),
      file: z.string().describe('The present file of the table.'),
    })
    .optional()
    .describe('Also plan the table of `firewall_web_enforce`.'),
})

type Fields = {
  table: ReturnType<typeof firewallTable>
  ufw?: ReturnType<typeof ufwChanges>
  firewalld?: { policies: ReturnType<typeof richRules>; changes: string[]; zone_sources: readonly string[] }
  nftables?: { close: ReturnType<typeof closingRules>; open: ReturnType<typeof openingRules> }
  web?: ReturnType<typeof webTable>
}

export const kubeFirewallPlanModule = defineControl({
  name: 'kube_firewall_plan',
  doc: {
    summary: 'Plan the firewall rules that a node needs',
    description:
      'Returns `table`, the allowed connections, and the necessary changes for `ufw`, `firewalld`, `nftables` and `web`. Changes nothing.',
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
    web,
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
    if (web && cluster) fields.web = webTable(requestOf(cluster), sshPorts, web.ports, web.file)
    return { fields }
  },
})

function requestOf(given: z.output<typeof cluster>): Omit<FirewallRequest, 'allowed'> {
  return {
    ports: given.ports,
    peers: given.peers.map(readPeer),
    nodeNetworks: given.node_networks,
    clusterNetworks: given.networks,
    endpointPort: given.endpoint_port,
    loadBalancers: given.load_balancers,
    vrrp: given.vrrp,
    apiFrom: given.api_from,
    nodePortsFrom: given.node_ports_from,
    nodePortRange: given.node_port_range,
    webFrom: given.web_from,
    betweenNodes: given.between_nodes,
    gone: given.gone,
  }
}
