import { pure } from 'tsplay'
import type { Variables as ClusterVariables, OwnFacts } from 'tsplay/roles/kube_common/interface.js'
import {
  type FoundAddress,
  findAddresses,
  namesToResolve,
  needsChoice,
  type Probe,
} from 'tsplay/roles/lib/address/addresses.js'
import { type AddressNode, addressOf, type Card } from 'tsplay/roles/lib/address/node.js'
import type { Hosts, HostVars, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Results } from '../interface.js'

type Found = Readonly<Record<string, FoundAddress>>

interface NetworkFacts {
  readonly interfaces: readonly Card[]
  readonly default_ipv4: { readonly address: Text }
  readonly default_ipv6: { readonly address: Text }
}

interface Variables extends OwnFacts<{ readonly network?: NetworkFacts }> {
  ansible_host?: string
  api_vip: Text
  cluster_node_ip: Text
  cluster_node_network?: Text
  kube_address_probe?: TaskResult
  kube_found_addresses?: Results['kube_found_addresses']
  kube_networks: ClusterVariables['kube_networks']
  kube_own_network: ClusterVariables['kube_own_network']
}

/** The hosts with facts, and the little that tells whether their addresses are open. */
function listedNodes(hosts: Hosts, hostvars: HostVars<Variables>) {
  return hosts.flatMap((host) => {
    const given = hostvars[host]!
    const network = given.kube_own_facts?.network
    if (!network) return []
    const isUsable = (each: string) => !/^(fe80:|169\.254\.)/i.test(each) && addressOf(each) !== given.api_vip
    // An earlier survey of this run may have set cluster_node_ip.
    const isSet = ![null, given.kube_found_addresses?.[host]?.node_ip].includes(given.cluster_node_ip)
    return {
      host,
      network,
      isSet,
      listed: given.ansible_host ?? host,
      networks: (given.cluster_node_network ?? '').split(/[\s,]+/).filter(Boolean),
      cards: network.interfaces.map(({ name, networks }) => ({ name, networks: networks.filter(isUsable) })),
    }
  })
}

/** Whether the inventory leaves the address of any node open. */
export const kubeHasOpenAddresses = pure((hosts: Hosts, hostvars: HostVars<Variables>): boolean =>
  listedNodes(hosts, hostvars).some((node) => !node.isSet && needsChoice(node)),
)

export const kubeAddressNodes = pure(
  (hosts: Hosts, servers: Hosts, hostvars: HostVars<Variables>): AddressNode[] =>
    listedNodes(hosts, hostvars).map(({ network, isSet, ...node }) => {
      const { kube_own_network: own, kube_networks: networks } = hostvars[node.host]!
      const families = [...new Set(networks.pods.map((cidr) => (cidr.includes(':') ? 6 : 4)))]
      return {
        ...node,
        server: servers.includes(node.host),
        isFixed: isSet || own.vpn,
        given: own.given,
        families,
        byDefault: (families[0] === 6 ? network.default_ipv6 : network.default_ipv4).address,
        installed: own.installed,
      }
    }),
)

export const kubeNamesToResolve = pure(namesToResolve)

function readProbe(result: TaskResult | undefined): Probe {
  const valuesOf = (kind: string) =>
    (result?.stdout_lines ?? []).flatMap((line) =>
      line.startsWith(`${kind} `) ? line.slice(kind.length + 1) : [],
    )
  return { arrival: valuesOf('arrival')[0] ?? null, unresolved: valuesOf('unresolved') }
}

export const kubeChooseAddresses = pure(
  (nodes: readonly AddressNode[], size: number, hostvars: HostVars<Variables>): Found => {
    const probes = nodes.map(({ host }) => [host, readProbe(hostvars[host]!.kube_address_probe)])
    return findAddresses(nodes, Object.fromEntries(probes), size === 1)
  },
)

const maxLines = 5

/** Lists the addresses of the new nodes. */
export const kubeAddressLines = pure((found: Found): string[] => {
  const lines = Object.entries(found).flatMap(([host, { shown }]) => (shown ? `${host}: ${shown}` : []))
  const more = lines.length - maxLines
  return more > 1 ? [...lines.slice(0, maxLines), `and ${more} more`] : lines
})
