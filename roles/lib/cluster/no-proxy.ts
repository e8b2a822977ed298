import { BlockList, isIP } from 'node:net'

/** Parses a `NAME=value` line of an environment file. The value may be quoted. */
export const readLine = (line: string) => {
  const [, name, , value] = /^([^=]*)=\s*(["']?)(.*)\2\s*$/.exec(line) ?? []
  return name === undefined || value === undefined ? [] : [[name, value] as const]
}

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4')

/** Whether a network such as 10.0.0.0/8 contains an address or a whole subnet. */
function networkContains(network: string, wanted: string): boolean {
  const [base = '', bits] = network.split('/')
  const [address = '', length] = wanted.split('/')
  if (bits === undefined || isIP(base) === 0 || isIP(base) !== isIP(address)) return false
  if (length !== undefined && Number(length) < Number(bits)) return false
  const list = new BlockList()
  list.addSubnet(base, Number(bits), familyOf(base))
  return list.check(address, familyOf(address))
}

/** Whether a NO_PROXY entry makes the `wanted` entry redundant. */
function covers(entry: string, wanted: string): boolean {
  if (entry === '*' || entry === wanted) return true
  if (isIP(wanted.split('/')[0]!) !== 0) return networkContains(entry, wanted)
  return /^(\*?\.)?[a-z]/i.test(entry) && `.${wanted}`.endsWith(`.${entry.replace(/^\*?\./, '')}`)
}

const entriesOf = (text: string): string[] =>
  text
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '')

/**
 * Returns an environment with the cluster's internal addresses added to NO_PROXY if a proxy is set, and to
 * CONTAINERD_NO_PROXY if containerd has its own proxy. An existing variable keeps its spelling. Addresses that an entry already
 * covers are skipped, so if the user lists the node network, adding a node does not change the other nodes.
 * @param lines the user's variables; the last line for a name wins
 * @param direct the cluster's names, addresses and networks, which must bypass the proxy
 */
export function withNoProxy(lines: readonly string[], direct: readonly string[]): string[] {
  const values = new Map(lines.flatMap(readLine))
  const namesMatching = (pattern: RegExp) => [...values.keys()].filter((name) => pattern.test(name))
  const added = ['', 'CONTAINERD_'].flatMap((prefix) => {
    const proxies = namesMatching(new RegExp(`^${prefix}(https?|all)_proxy$`, 'i'))
    if (proxies.every((name) => values.get(name) === '')) return []
    const noProxyNames = namesMatching(new RegExp(`^${prefix}no_proxy$`, 'i'))
    const sources = noProxyNames.length > 0 ? noProxyNames : namesMatching(/^no_proxy$/i)
    const given = [...new Set(sources.flatMap((name) => entriesOf(values.get(name)!)))]
    const missing = direct.filter((wanted) => !given.some((entry) => covers(entry, wanted)))
    const text = [...given, ...missing].join(',')
    return (noProxyNames.length > 0 ? noProxyNames : [`${prefix}NO_PROXY`]).map(
      (name) => [name, text] as const,
    )
  })
  return [
    ...lines.filter((line) => !added.some(([name]) => line.startsWith(`${name}=`))),
    ...added.map(([name, text]) => `${name}=${text}`),
  ]
}
