import { pure } from 'tsplay'
import { cidrContains, ipVersion } from 'tsplay/kit'
import type { OwnFacts } from 'tsplay/roles/kube_common/interface.js'
import type { NodePorts } from 'tsplay/roles/lib/cluster/ports.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

interface Facts {
  readonly init: string
  readonly network?: { readonly interfaces: readonly { name: string; networks: readonly string[] }[] }
}

type Addresses = Readonly<Record<string, string>>

/** Returns the host's interface and address in the network of the virtual address, or null if it has none. */
export const apiVipLink = pure(({ api_vip: vip, facts }: { api_vip: string; facts: Facts | null }) => {
  const links = (facts?.network?.interfaces ?? []).flatMap(({ name, networks }) =>
    networks.map((network) => ({ name, network, address: network.split('/')[0]! })),
  )
  return (
    links.find(
      ({ network, address }) => address !== vip && ipVersion(address) === 4 && cidrContains(network, vip),
    ) ?? null
  )
})

/** Returns the address of each server. Falls back to the inventory address if the server has no facts. */
export const apiVipAddresses = pure(
  (input: {
    api_vip: string
    api_vip_servers: Hosts
    hostvars: HostVars<OwnFacts<Facts>>
    kube_addresses: Addresses
  }) =>
    Object.fromEntries(
      input.api_vip_servers.map((host) => {
        const link = apiVipLink({ api_vip: input.api_vip, facts: input.hostvars[host]!.kube_own_facts })
        const listed = input.kube_addresses[host]!.split(',').find((address) => ipVersion(address) === 4)
        return [host, link?.address ?? listed ?? null]
      }),
    ),
)

/** Returns the reason why this server cannot use the virtual address, or null. */
export const apiVipProblem = pure(
  (input: {
    api_vip: string
    api_port: number
    facts: Facts
    kube_ports: Pick<NodePorts, 'api'>
    kube_addresses: Addresses
  }) => {
    const { api_vip: vip, facts } = input
    if (ipVersion(vip) !== 4)
      return `api_vip ${vip} is not an IPv4 address. For a name or a load balancer, use api_endpoint`
    const owner = Object.keys(input.kube_addresses).find((host) =>
      input.kube_addresses[host]!.split(',').includes(vip),
    )
    if (owner !== undefined) return `api_vip ${vip} is the address of ${owner}: choose a free one`
    if (Number(input.api_port) === input.kube_ports.api)
      return `api_port ${input.api_port} is the port of the API server, so HAProxy cannot have it: remove api_port, or use 8443`
    if (facts.init !== 'systemd') return `api_vip needs systemd, but the init of this host is ${facts.init}`
    return apiVipLink(input) === null
      ? `api_vip ${vip} is in no network of this server. All servers need one subnet; otherwise use a load balancer as api_endpoint`
      : null
  },
)
