import { relative } from 'node:path'
import { pure } from 'tsplay'
import type { Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Description } from 'tsplay/roles/lib/inventory/adopt/description.js'
import { inventoryText, oneLine } from 'tsplay/roles/lib/inventory/adopt/inventory.js'
import type { Installations } from 'tsplay/roles/lib/ownership/installations.js'

/** Returns the reason why the cluster cannot be read from this host, or null. */
export const kubeServerProblem = pure((host: string, { k3s, kubeadm, other }: Installations): Text => {
  const isAgent = k3s.role === null ? kubeadm.present && !kubeadm.control_plane : k3s.role === 'agent'
  if (isAgent) return `${host} is an agent: name a server of the cluster`
  if (k3s.role !== null) return k3s.problem && `the k3s of ${host} cannot be read: ${k3s.problem}`
  if (kubeadm.present) return null
  return other === null
    ? `${host} has neither k3s nor kubeadm. For a new cluster, use tsplay init --server ${host}`
    : `${host} has ${other}, but tsplay operates k3s and kubeadm`
})

interface InterfaceFacts {
  readonly network: { readonly interfaces: readonly { ipv4: readonly string[]; ipv6: readonly string[] }[] }
}

/** Renders the inventory. The server that was queried keeps the name or address that was used to connect to it. */
export const kubeInventoryText = pure(
  (input: {
    kube_description: Description
    kube_login: Settings
    kube_new_name: string
    kube_installation: Installations
    inventory_hostname: string
    facts: InterfaceFacts
  }) => {
    const { kube_description: description, facts } = input
    const addresses = facts.network.interfaces.flatMap(({ ipv4, ipv6 }) => [...ipv4, ...ipv6])
    const localNode = description.nodes.find(({ server, address }) => server && addresses.includes(address))
    // Do not use api_endpoint or another local address for the server: it may be a virtual address.
    const keepsHostname =
      !addresses.includes(input.inventory_hostname) &&
      description.variables.api_endpoint !== input.inventory_hostname
    const nodes = description.nodes.map((node) =>
      node === localNode && keepsHostname ? { ...node, address: input.inventory_hostname } : node,
    )
    // A cluster that tsplay already operates may have backups and contexts with the default name.
    const { k3s, kubeadm } = input.kube_installation
    const name = k3s.managed || kubeadm.ours ? {} : { cluster_context: input.kube_new_name }
    return inventoryText({ ...description, nodes }, { ...name, ...input.kube_login })
  },
)

export const kubeInitSummary = (input: {
  kube_description: Description
  kube_inventory_file: string
}): string[] => {
  const { nodes, notes } = input.kube_description
  const file = relative(process.cwd(), input.kube_inventory_file)
  const names = (isServer: boolean) =>
    nodes.filter(({ server }) => server === isServer).map(({ name }) => name)
  return [
    `${file} has the servers ${names(true).join(', ')} and ${names(false).length} ${names(false).length === 1 ? 'agent' : 'agents'}`,
    ...notes.map((note) => `not in the inventory: ${oneLine(note)}`),
    'Next:',
    `  tsplay status -i ${file}        # read the cluster`,
    `  tsplay plan -i ${file} --diff   # see the plan`,
    `  tsplay apply -i ${file}         # take the nodes over`,
  ]
}
