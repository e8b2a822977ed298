import { type Address, ipVersion, readAddress, writeAddress } from '../../../expression/helpers/addresses.js'

const widths = { 4: 32, 6: 128 } as const

/** An address and its prefix length in bits. */
interface Network {
  readonly address: Address
  readonly length: number
}

/**
 * Normalizes an address or network as ufw does: clears the host bits, drops a full-length mask and shortens IPv6. Returns `any`
 * for a network that matches every address. Invalid input is returned unchanged.
 */
export function normalizeAddress(value: string): string {
  const written = value.trim().toLowerCase()
  if (/^(any)?(\/|$)/.test(written)) return 'any'
  const network = readNetwork(written)
  if (!network) return value
  const { address, length } = network
  if (length === 0) return 'any'
  const hostBits = BigInt(widths[address.version] - length)
  const text = writeAddress({ ...address, value: (address.value >> hostBits) << hostBits })
  return hostBits === 0n ? text : `${text}/${length}`
}

/** Returns whether the value is a valid ufw address or network. */
export const isAddress = (value: string): boolean => value === 'any' || readNetwork(value) !== undefined

/** Returns the IP version that an address restricts a rule to, or 0 for both versions. */
export const familyOf = (value: string): 0 | 4 | 6 => ipVersion(value.replace(/\/.*/, '')) ?? 0

/** Parses a network. The mask is a prefix length or, for IPv4, a netmask such as 255.255.0.0. */
function readNetwork(value: string): Network | undefined {
  const [written = '', mask] = value.split('/')
  const address = readAddress(written)
  if (!address) return undefined
  const width = widths[address.version]
  const length = mask === undefined ? width : /^\d{1,3}$/.test(mask) ? Number(mask) : maskLength(mask)
  return length === undefined || length > width ? undefined : { address, length }
}

function maskLength(mask: string): number | undefined {
  const parsed = readAddress(mask)
  const bits = parsed?.version === 4 ? parsed.value.toString(2).padStart(32, '0') : ''
  return /^1*0*$/.test(bits) && bits !== '' ? bits.replaceAll('0', '').length : undefined
}

/** Returns an IPv4 or IPv6 address as 8 or 32 big-endian hex digits. */
export function hexOf(written: string): string {
  const { version, value } = readAddress(written)!
  return value.toString(16).padStart(widths[version] / 4, '0')
}
