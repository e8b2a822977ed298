import { defineControl, z } from 'tsplay'
import { bool, text, textList } from 'tsplay/kit'
import { readNode } from 'tsplay/roles/lib/k3s/network-nodes.js'
import { planNodeNetwork } from 'tsplay/roles/lib/k3s/node-network.js'

const route = z
  .looseObject({ address: text.nullable().default(null), interface: text.nullable().default(null) })
  .default({ address: null, interface: null })

const node = z.strictObject({
  host: text,
  address: text.describe('Address or name of the host in the inventory.'),
  node_ip: textList.nullable().default(null).describe('`node-ip` in the inventory.'),
  flannel_iface: text.nullable().default(null).describe('`flannel-iface` in the inventory.'),
  facts: z
    .looseObject({
      network: z
        .looseObject({
          interfaces: z.array(
            z.looseObject({ name: text, ipv4: z.array(text).default([]), ipv6: z.array(text).default([]) }),
          ),
          default_ipv4: route,
          default_ipv6: route,
        })
        .optional(),
      k3s: z
        .looseObject({
          role: text.nullable().default(null),
          node_ip: text.nullable().default(null),
          flannel_iface: text.nullable().default(null),
        })
        .optional(),
    })
    .nullable()
    .describe('The facts of the host; null if they were not gathered.'),
})

export const k3sNodeNetworkModule = defineControl({
  name: 'k3s_node_network',
  doc: {
    summary: 'Choose the address and network interface of a k3s node for the traffic between nodes',
    description:
      'Sets the variable `k3s_node_network` of the host. `node_ip` and `flannel_iface` are null if the defaults of k3s are right; `problem` is a text if no address is usable.',
    examples: ['- k3s_node_network: { nodes: <%= k3s_network_nodes[inventory_hostname] %>, families: [4] }'],
  },
  args: z.strictObject({
    nodes: z
      .union([z.array(node), z.record(z.string(), z.array(node))])
      .describe('The node itself, and the nodes to compare it with; or such a list for each host.'),
    families: z
      .array(z.union([z.literal(4), z.literal(6)]))
      .describe('IP versions of `cluster-cidr`: 4, 6 or both.'),
    flannel: bool.default(true).describe('Whether the cluster uses flannel.'),
  }),
  sets: ['k3s_node_network'],
  run({ nodes, families, flannel }, { host }) {
    const compared = Array.isArray(nodes) ? nodes : (nodes[host] ?? [])
    const { nodeIp, flannelIface, problem } = planNodeNetwork(host, compared.map(readNode), {
      families,
      flannel,
    })
    const chosen = { node_ip: nodeIp, flannel_iface: flannelIface, problem }
    return { fields: chosen, facts: { k3s_node_network: chosen } }
  },
})
