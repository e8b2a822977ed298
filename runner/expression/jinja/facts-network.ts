import { readAddress, writeAddress } from '../helpers/addresses.js'

interface Interface {
  readonly name: string
  readonly mac?: string
  readonly mtu?: number | null
  readonly state?: string
  readonly ipv4?: readonly string[]
  readonly ipv6?: readonly string[]
  readonly networks?: readonly string[]
}

interface DefaultRoute {
  readonly address: string | null
  readonly interface: string | null
  readonly gateway: string | null
}

export interface NetworkFacts {
  readonly network?: {
    readonly interfaces?: readonly Interface[]
    readonly default_ipv4?: DefaultRoute
    readonly default_ipv6?: DefaultRoute
    readonly dns?: { readonly servers: readonly string[]; readonly search: readonly string[] }
  }
}

const interfacesOf = ({ network }: NetworkFacts): readonly Interface[] => network?.interfaces ?? []

/** Ansible converts `eth0-1` to `eth0_1`, because the interface name becomes part of a variable name. */
const variableName = (name: string): string => name.replace(/[-:]/g, '_')

const loopback = {
  ...{ active: true, device: 'lo', mtu: 65536, promisc: false, type: 'loopback' },
  ipv4: { address: '127.0.0.1', broadcast: '', netmask: '255.0.0.0', network: '127.0.0.0', prefix: '8' },
  ipv6: [{ address: '::1', prefix: '128', scope: 'host' }],
}

const linkLocal = /^fe[89ab]/i

export const networkFacts: Readonly<Record<string, (facts: NetworkFacts) => unknown>> = {
  all_ipv4_addresses: (facts) => interfacesOf(facts).flatMap(({ ipv4 = [] }) => ipv4),
  all_ipv6_addresses: (facts) => interfacesOf(facts).flatMap(({ ipv6 = [] }) => ipv6),
  default_ipv4: (facts) => defaultOf(facts, facts.network?.default_ipv4, 'ipv4'),
  default_ipv6: (facts) => defaultOf(facts, facts.network?.default_ipv6, 'ipv6'),
  dns: ({ network }) =>
    network?.dns && {
      nameservers: network.dns.servers,
      ...(network.dns.search.length > 0 ? { search: network.dns.search } : {}),
    },
  locally_reachable_ips: (facts) =>
    facts.network && {
      ipv4: ['127.0.0.0/8', '127.0.0.1', ...interfacesOf(facts).flatMap(({ ipv4 = [] }) => ipv4)],
      ipv6: ['::1', ...interfacesOf(facts).flatMap(({ ipv6 = [] }) => ipv6)],
    },
  interfaces: (facts) => (facts.network ? ['lo', ...interfacesOf(facts).map(({ name }) => name)] : undefined),
}

/** Returns the facts of each interface, keyed by its name, as in `ansible_facts.eth0`. */
export function interfaceFacts(facts: NetworkFacts): Readonly<Record<string, unknown>> {
  if (!facts.network) return {}
  return Object.fromEntries([
    ['lo', loopback],
    ...interfacesOf(facts).map((each) => {
      const addresses = (each.networks ?? []).map(blockOf)
      const ipv4 = addresses.filter(({ version }) => version === 4).map(({ version: _, ...block }) => block)
      const ipv6 = addresses.filter(({ version }) => version === 6)
      return [
        variableName(each.name),
        {
          active: each.state !== 'down',
          device: each.name,
          macaddress: each.mac,
          mtu: each.mtu,
          type: 'ether',
          ...(ipv4.length > 0 ? { ipv4: ipv4[0] } : {}),
          ...(ipv4.length > 1 ? { ipv4_secondaries: ipv4.slice(1) } : {}),
          ...(ipv6.length > 0
            ? {
                ipv6: ipv6.map(({ address, prefix }) => ({
                  address,
                  prefix,
                  scope: linkLocal.test(address) ? 'link' : 'global',
                })),
              }
            : {}),
        },
      ] as const
    }),
  ])
}

/** Returns the facts of the default route's source address, or `{}` if there is none, as Ansible does. */
function defaultOf(facts: NetworkFacts, route: DefaultRoute | undefined, family: 'ipv4' | 'ipv6'): unknown {
  if (!facts.network) return undefined
  if (!route?.address) return {}
  const iface = interfacesOf(facts).find(({ name }) => name === route.interface)
  const written = iface?.networks?.find((network) => network.startsWith(`${route.address}/`))
  const block = written === undefined ? undefined : blockOf(written)
  const common = {
    address: route.address,
    gateway: route.gateway,
    interface: route.interface,
    macaddress: iface?.mac,
    mtu: iface?.mtu,
    prefix: block?.prefix,
    type: 'ether',
  }
  if (family === 'ipv6') return { ...common, scope: 'global' }
  return {
    ...common,
    alias: route.interface,
    broadcast: block?.broadcast,
    netmask: block?.netmask,
    network: block?.network,
  }
}

/** Parses an address such as `10.0.0.5/24`. For IPv4, also derives the network, netmask and broadcast address. */
function blockOf(cidr: string) {
  const [address = '', prefix = ''] = cidr.split('/')
  const parsed = readAddress(address)
  if (parsed?.version !== 4) return { version: 6 as const, address, prefix }
  const size = 1n << BigInt(32 - Number(prefix))
  const first = parsed.value - (parsed.value % size)
  const text = (value: bigint): string => writeAddress({ version: 4, value })
  return {
    version: 4 as const,
    address,
    broadcast: text(first + size - 1n),
    netmask: text((1n << 32n) - size),
    network: text(first),
    prefix,
  }
}
