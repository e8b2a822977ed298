import { type Address, readAddress, writeAddress } from '../../../helpers/addresses.js'
import { toText } from '../../values/text.js'
import { fail, numberOf, toNumber } from '../../values/values.js'
import { type CallArguments, type Definition, define } from '../define.js'

/** An address with a prefix length. */
interface Block extends Address {
  readonly prefix: number
  /** Whether the input had an explicit prefix. */
  readonly hasPrefix: boolean
}

const width = ({ version }: Address): number => (version === 4 ? 32 : 128)
const size = (block: Block): bigint => 1n << BigInt(width(block) - block.prefix)
const network = (block: Block): bigint => block.value - (block.value % size(block))
const formatAddress = ({ version }: Address, value: bigint): string => writeAddress({ version, value })

function readBlock(value: unknown): Block | undefined {
  if (typeof value !== 'string') return undefined
  const [text = '', mask] = value.trim().split('/')
  const address = readAddress(text)
  if (!address) return undefined
  const prefix = mask === undefined ? width(address) : prefixOf(mask)
  const isPrefix = prefix !== undefined && prefix <= width(address)
  return isPrefix ? { ...address, prefix, hasPrefix: mask !== undefined } : undefined
}

/** Parses a prefix length (`24`) or a netmask (`255.255.255.0`). */
function prefixOf(mask: string): number | undefined {
  if (/^\d+$/.test(mask)) return Number(mask)
  const bits = readAddress(mask)?.value.toString(2).padStart(32, '0')
  return bits && /^1*0*$/.test(bits) ? bits.replaceAll('0', '').length : undefined
}

/** The queries of `ipaddr('name')`. A query that does not apply to the address returns null. */
const queries: Readonly<Record<string, (block: Block, written: string) => unknown>> = {
  '': (_, written) => written,
  address: (block) => (isNetwork(block) && size(block) > 2n ? null : formatAddress(block, block.value)),
  bool: () => true,
  broadcast: (block) => (size(block) > 2n ? formatAddress(block, network(block) + size(block) - 1n) : null),
  first_usable: (block) => formatAddress(block, network(block) + (size(block) > 2n ? 1n : 0n)),
  host: (block) =>
    isNetwork(block) && size(block) > 2n ? null : `${formatAddress(block, block.value)}/${block.prefix}`,
  'host/prefix': (block) =>
    isNetwork(block) ? null : `${formatAddress(block, block.value)}/${block.prefix}`,
  int: (block) => (block.hasPrefix ? `${block.value}/${block.prefix}` : Number(block.value)),
  last_usable: (block) => formatAddress(block, network(block) + size(block) - (size(block) > 2n ? 2n : 1n)),
  net: (block) => (isNetwork(block) ? `${formatAddress(block, network(block))}/${block.prefix}` : null),
  netmask: (block) => formatAddress(block, (1n << BigInt(width(block))) - size(block)),
  network: (block) => formatAddress(block, network(block)),
  'network/prefix': (block) => `${formatAddress(block, network(block))}/${block.prefix}`,
  prefix: (block) => block.prefix,
  private: (block, written) => (isPrivate(block) ? written : null),
  public: (block, written) => (isPrivate(block) ? null : written),
  range_usable: (block) => `${queries.first_usable!(block, '')}-${queries.last_usable!(block, '')}`,
  revdns: (block) =>
    block.version === 4
      ? `${formatAddress(block, block.value).split('.').reverse().join('.')}.in-addr.arpa.`
      : reverseNibbles(block),
  size: (block) => Number(size(block)),
  subnet: (block) => `${formatAddress(block, network(block))}/${block.prefix}`,
  type: (block) => (isNetwork(block) ? 'network' : 'address'),
  version: (block) => block.version,
}
const aliases: Readonly<Record<string, string>> = {
  ...{
    ip: 'address',
    gateway: 'host/prefix',
    gw: 'host/prefix',
    hostnet: 'host/prefix',
    'address/prefix': 'host/prefix',
  },
  ...{
    network_id: 'network',
    net_id: 'network',
    'ip/prefix': 'host/prefix',
    'subnet/prefix': 'subnet',
    v: 'version',
  },
}

const isNetwork = (block: Block): boolean =>
  block.hasPrefix && block.prefix < width(block) && block.value === network(block)

const reverseNibbles = ({ value }: Address): string =>
  `${[...value.toString(16).padStart(32, '0')].reverse().join('.')}.ip6.arpa.`

const privateBlocks = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7']
const isPrivate = (block: Block): boolean =>
  privateBlocks.some((text) => blockContains(readBlock(text)!, block))

const blockContains = (outer: Block, inner: Block): boolean =>
  outer.version === inner.version &&
  network(inner) >= network(outer) &&
  network(inner) + size(inner) <= network(outer) + size(outer)

/** Implements `ipaddr`, `ipv4` and `ipv6`. Returns the query's result, or false if the value is not an address. */
function query(value: unknown, queryArg: unknown, version?: 4 | 6): unknown {
  if (Array.isArray(value))
    return value
      .map((item) => query(item, queryArg, version))
      .filter((item) => item !== false && item !== null)
  const block = readBlock(value)
  if (!block || (version !== undefined && block.version !== version)) return false
  const index = typeof queryArg === 'string' ? undefined : numberOf(queryArg)
  if (index !== undefined) return `${formatAddress(block, nth(block, index))}/${block.prefix}`
  const name = toText(queryArg)
  const known = aliases[name] ?? name
  if (Object.hasOwn(queries, known)) return queries[known]!(block, toText(value))
  const outer = readBlock(name)
  if (!outer) return fail(`ipaddr: unknown query ${name}`)
  return blockContains(outer, block) ? value : null
}

/** Returns the address at an index of the network. A negative index counts from the end. */
const nth = (block: Block, index: number): bigint =>
  network(block) + (index < 0 ? size(block) : 0n) + BigInt(index)

function subnet(value: unknown, given: CallArguments): unknown {
  const block = readBlock(value)
  if (!block) return false
  const [wanted, index] = [toText(given.get('query', '')), given.get('index', null)]
  if (wanted === '') return `${formatAddress(block, network(block))}/${block.prefix}`
  const prefix = Number(wanted)
  if (!Number.isInteger(prefix)) return fail(`ipsubnet: '${wanted}' is not a prefix length`)
  const step = 1n << BigInt(width(block) - prefix)
  if (index === null)
    return prefix >= block.prefix
      ? String(size(block) / step)
      : `${formatAddress(block, block.value - (block.value % step))}/${prefix}`
  const offset = BigInt(toNumber(index)) * step
  const start = network(block) + (offset < 0n ? size(block) : 0n) + offset
  return start >= network(block) + size(block) ? false : `${formatAddress(block, start)}/${prefix}`
}

function wrap(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(wrap)
  const block = readBlock(value)
  return block?.version === 6
    ? `[${formatAddress(block, block.value)}]${block.hasPrefix ? `/${block.prefix}` : ''}`
    : value
}

export const addressFilters: Readonly<Record<string, Definition>> = {
  ipaddr: define('query', (value, given) => query(value, given.get('query', ''))),
  ipmath: define('amount', (value, given) => {
    const block = readBlock(value) ?? fail(`ipmath: ${toText(value)} is not an address`)
    return formatAddress(block, block.value + BigInt(given.number('amount', 0)))
  }),
  ipsubnet: define('query index', subnet),
  ipv4: define('query', (value, given) => query(value, given.get('query', ''), 4)),
  ipv6: define('query', (value, given) => query(value, given.get('query', ''), 6)),
  ipwrap: define('', wrap),
  network_in_network: define('test', (value, given) => {
    const [outer, inner] = [readBlock(value), readBlock(given.text('test'))]
    return outer !== undefined && inner !== undefined && blockContains(outer, inner)
  }),
  network_in_usable: define('test', (value, given) => {
    const [outer, inner] = [readBlock(value), readBlock(given.text('test'))]
    return (
      outer !== undefined &&
      inner !== undefined &&
      blockContains(outer, inner) &&
      inner.value !== network(outer)
    )
  }),
}
