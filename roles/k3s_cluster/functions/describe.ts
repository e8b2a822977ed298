import { pure } from 'tsplay'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_cluster/interface.js'
import { isSameCluster } from 'tsplay/roles/lib/cluster/identity.js'
import type { HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { describeCluster, type ReadNode } from 'tsplay/roles/lib/k3s/adopt/describe.js'
import { type ListedNode, listedNodes } from 'tsplay/roles/lib/k3s/adopt/listed-nodes.js'
import type { Lists } from 'tsplay/roles/lib/kubernetes/api/kinds.js'

export const k3sListedNodes = pure(
  (input: { k3s_node_list_result: Lists; inventory_hostname: string; k3s_node_name: string }) =>
    listedNodes(input.k3s_node_list_result.nodes!, {
      name: input.k3s_node_name,
      host: input.inventory_hostname,
    }),
)

/** Describes the running cluster as inventory variables. */
export const k3sDescription = pure(
  (input: {
    k3s_listed_nodes: readonly ListedNode[]
    inventory_hostname: string
    k3s_node_name: string
    hostvars: HostVars<{ kube_installation?: Partial<OwnershipResults['kube_installation']> }>
  }) => {
    const { inventory_hostname: host, hostvars } = input
    const installation = hostvars[host]!.kube_installation!.k3s!
    const nodes = input.k3s_listed_nodes.map((node): ReadNode => {
      const found = hostvars[node.host]?.kube_installation?.k3s
      // Compare the cluster identity: from the controller, a node's private address may reach an unrelated machine.
      const isRead =
        found?.cluster &&
        installation.cluster &&
        found.problem === null &&
        isSameCluster(found.cluster, installation.cluster)
      return { ...node, actual: isRead ? found : null }
    })
    // A server without an agent is missing from the node list, so it needs an entry built by hand.
    const agentless = {
      name: input.k3s_node_name,
      host,
      address: host,
      internal: host,
      server: true,
      release: installation.installed ?? '',
    }
    return describeCluster(
      nodes.some((node) => node.host === host)
        ? nodes
        : [...nodes, { ...agentless, annotated: installation, actual: installation }],
      host,
    )
  },
)
