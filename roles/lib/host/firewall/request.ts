import { z } from 'tsplay'
import { bool, ipVersion, isCidr, port, text } from 'tsplay/kit'
import { portsArgument, portsText } from '../../cluster/ports.js'
import type { FirewallRequest } from './open-ports.js'
import { readPeer } from './sources.js'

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

export const clusterArgument = z.strictObject({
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

export function requestOf(given: z.output<typeof clusterArgument>): Omit<FirewallRequest, 'allowed'> {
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
