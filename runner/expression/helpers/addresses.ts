import ipaddr from 'ipaddr.js'
import { EvaluationError } from '../compiled.js'
import { text } from './argument.js'

type ParsedAddress = ipaddr.IPv4 | ipaddr.IPv6

/** A network: its first address and the length of its prefix in bits. */
interface Network {
  readonly first: ParsedAddress
  readonly bits: number
}

/** Returns 4 or 6, or null if the value is not an IP address. An address with a prefix length also returns null. */
export function ipVersion(value: unknown): 4 | 6 | null {
  if (typeof value !== 'string') return null
  return ipaddr.IPv4.isValidFourPartDecimal(value) ? 4 : ipaddr.IPv6.isValid(value) ? 6 : null
}

/** Whether the value is a network in CIDR notation, such as 10.42.0.0/16. */
export function isCidr(value: unknown): boolean {
  if (typeof value !== 'string') return false
  return ipVersion(value.split('/')[0]) !== null && ipaddr.isValidCIDR(value)
}

/** Whether the network contains an address or a whole network. False if one is IPv4 and the other IPv6. */
export function cidrContains(network: unknown, inner: unknown): boolean {
  const [outer, other] = [read('cidrContains', network), read('cidrContains', inner)]
  if (outer.first.kind() !== other.first.kind() || other.bits < outer.bits) return false
  return matches(other.first, outer)
}

/** Whether two networks have an address in common. */
export function cidrsOverlap(a: unknown, b: unknown): boolean {
  return cidrContains(a, b) || cidrContains(b, a)
}

/**
 * Returns the n-th address of a network, starting at 0. A negative n counts from the end.
 * @throws EvaluationError if n is out of range
 */
export function cidrHost(network: unknown, n: unknown): string {
  const { first, bits } = read('cidrHost', network)
  const count = 1n << BigInt(width(first) - bits)
  const wanted = integer('cidrHost', n)
  const at = wanted < 0n ? count + wanted : wanted
  if (at < 0n || at >= count) throw new EvaluationError(`cidrHost: ${network} has no address ${n}`)
  return format(toNumber(first) + at, first)
}

/**
 * Returns the n-th subnet with the given prefix length.
 * @throws EvaluationError if the prefix length or n is out of range
 */
export function cidrSubnet(network: unknown, prefix: unknown, n: unknown): string {
  const { first, bits } = read('cidrSubnet', network)
  const [length, at] = [Number(integer('cidrSubnet', prefix)), integer('cidrSubnet', n)]
  if (length < bits || length > width(first) || at < 0n || at >= 1n << BigInt(length - bits))
    throw new EvaluationError(`cidrSubnet: ${network} has no network ${n} of /${length}`)
  return `${format(toNumber(first) + (at << BigInt(width(first) - length)), first)}/${length}`
}

/** Counts the subnets with a prefix length: a /16 has 256 /24s. Returns 0 if the network is smaller than one subnet. */
export function cidrCount(network: unknown, prefix: unknown): number {
  const { bits } = read('cidrCount', network)
  const subnetBits = Number(integer('cidrCount', prefix)) - bits
  return subnetBits < 0 ? 0 : 2 ** subnetBits
}

function read(helper: string, value: unknown): Network {
  const written = text(helper, value).trim()
  const [address = '', bits] = written.split('/')
  if (ipVersion(address) === null || (bits !== undefined && !ipaddr.isValidCIDR(written)))
    throw new EvaluationError(`${helper}: ${JSON.stringify(value)} is neither an address nor a network`)
  const parsed = ipaddr.parse(address)
  const length = bits === undefined ? width(parsed) : Number(bits)
  const mask = (1n << BigInt(width(parsed) - length)) - 1n
  return { first: ipaddr.fromByteArray([...bytes(toNumber(parsed) & ~mask, parsed)]), bits: length }
}

function matches(address: ParsedAddress, { first, bits }: Network): boolean {
  const shift = BigInt(width(first) - bits)
  return toNumber(address) >> shift === toNumber(first) >> shift
}

const width = (address: ParsedAddress): number => address.toByteArray().length * 8

const toNumber = (address: ParsedAddress): bigint =>
  address.toByteArray().reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)

function bytes(value: bigint, like: ParsedAddress): number[] {
  const length = like.toByteArray().length
  return Array.from({ length }, (_, index) => Number((value >> BigInt(8 * (length - 1 - index))) & 0xffn))
}

const format = (value: bigint, like: ParsedAddress): string =>
  ipaddr.fromByteArray(bytes(value, like)).toString()

function integer(helper: string, value: unknown): bigint {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return BigInt(value)
  throw new EvaluationError(`${helper}: expected a whole number`)
}

/** An IP address as an integer, for arithmetic. */
export interface Address {
  readonly version: 4 | 6
  readonly value: bigint
}

export function readAddress(written: string): Address | undefined {
  const version = ipVersion(written)
  return version === null ? undefined : { version, value: toNumber(ipaddr.parse(written)) }
}

/** @throws EvaluationError if the value is outside the address range */
export function writeAddress({ version, value }: Address): string {
  if (value < 0n || value >= 1n << (version === 4 ? 32n : 128n))
    throw new EvaluationError('the result is not a valid IP address')
  return format(value, ipaddr.parse(version === 4 ? '0.0.0.0' : '::'))
}
