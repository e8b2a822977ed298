export interface Interface {
  readonly name: string
  readonly mac: string
  /** The MTU in bytes, or null if unknown. */
  readonly mtu: number | null
  /** The kernel's operational state, such as `up`, `down` or `unknown` (a tunnel that needs no carrier). */
  readonly state: string
  readonly ipv4: string[]
  readonly ipv6: string[]
  /** The addresses with their prefix lengths, such as `10.0.0.5/24`. */
  readonly networks: string[]
}

/** The network sections of the facts script's output. */
export interface NetworkLines {
  /** Lines of the form `NAME MAC MTU STATE`. */
  readonly links: readonly string[]
  /** The output of `ip -o addr show`. */
  readonly addresses: readonly string[]
  /** The output of `ip route show default` for IPv4; `routes6` is the same for IPv6. */
  readonly routes: readonly string[]
  readonly routes6: readonly string[]
  /** The content of /proc/net/route, if `ip` is not installed. */
  readonly table: readonly string[]
  /** The resolver lines of /etc/resolv.conf. */
  readonly dns: readonly string[]
}

/** Parses the interfaces (except loopback), default routes and DNS settings. `ipv4` and `ipv6` omit the prefix length. */
export function readNetwork({ links, addresses, routes, routes6, table, dns }: NetworkLines) {
  const interfaces = links
    .map((line) => line.split(' '))
    .filter(([name]) => name !== 'lo')
    .map(([name = '', mac = '', mtu = '', state = '']): Interface => {
      const addressLines = addresses.filter((line) =>
        new RegExp(`^\\d+:\\s+${RegExp.escape(name)}(@\\S+)?\\s`).test(line),
      )
      const ipv4 = addressesOf(addressLines, 'inet')
      const ipv6 = addressesOf(addressLines, 'inet6')
      const networks = addressLines.flatMap((line) => /\sinet6? ([^/\s]+\/\d+)/.exec(line)?.[1] ?? [])
      return { name, mac, mtu: Number(mtu) || null, state: state || 'unknown', ipv4, ipv6, networks }
    })
  const ipv4 = routes.length > 0 ? routes : table.flatMap(parseDefaultRoute)
  return {
    interfaces,
    default_ipv4: readDefault(interfaces, ipv4, 'ipv4'),
    default_ipv6: readDefault(interfaces, routes6, 'ipv6'),
    dns: readDns(dns),
  }
}

function addressesOf(lines: readonly string[], family: 'inet' | 'inet6'): string[] {
  return lines.flatMap((line) => {
    const found = new RegExp(`\\s${family} ([^/\\s]+)`).exec(line)?.[1]
    return found === undefined ? [] : [found]
  })
}

/** Returns the default route with the lowest metric. */
function readDefault(interfaces: readonly Interface[], routes: readonly string[], family: 'ipv4' | 'ipv6') {
  const valueAfter = (line: string, key: string) => new RegExp(`\\b${key} (\\S+)`).exec(line)?.[1]
  const metric = (line: string) => Number(valueAfter(line, 'metric') ?? 0)
  const route = routes.filter((line) => line.startsWith('default')).sort((a, b) => metric(a) - metric(b))[0]
  if (route === undefined) return { address: null, interface: null, gateway: null }
  const name = valueAfter(route, 'dev') ?? null
  const localAddress = interfaces
    .find((candidate) => candidate.name === name)
    ?.[family].find((address) => !address.startsWith('fe80:'))
  return {
    address: valueAfter(route, 'src') ?? localAddress ?? null,
    interface: name,
    gateway: valueAfter(route, 'via') ?? null,
  }
}

/** Converts a default route from /proc/net/route, whose addresses are little-endian hex, to the format of `ip route`. */
function parseDefaultRoute(line: string): string[] {
  const [name, destination, gateway = '', , , , metric] = line.trim().split(/\s+/)
  if (destination !== '00000000' || !/^[0-9A-F]{8}$/i.test(gateway)) return []
  const bytes = gateway.match(/../g)!.map((byte) => Number.parseInt(byte, 16))
  return [`default via ${bytes.reverse().join('.')} dev ${name} metric ${metric}`]
}

function readDns(lines: readonly string[]) {
  const words = lines.map((line) => line.trim().split(/\s+/))
  const search = words.filter(([key]) => key === 'search' || key === 'domain').at(-1)
  return {
    servers: words.flatMap(([key, server]) => (key === 'nameserver' && server ? [server] : [])),
    search: search?.slice(1) ?? [],
  }
}
