import { BlockList, isIPv6 } from 'node:net'
import { networkInterfaces } from 'node:os'

/** Whether this machine has an address in any of the CIDR networks. Returns undefined if a network is invalid. */
export function hasAddressIn(networks: readonly string[]): boolean | undefined {
  const list = new BlockList()
  try {
    for (const network of networks) {
      const [address = '', bits] = network.split('/')
      const family = isIPv6(address) ? 'ipv6' : 'ipv4'
      list.addSubnet(address, Number(bits ?? (family === 'ipv6' ? 128 : 32)), family)
    }
  } catch {
    return undefined
  }
  const localAddresses = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? [])
  return localAddresses.some(({ address, family }) =>
    list.check(address, family === 'IPv6' ? 'ipv6' : 'ipv4'),
  )
}
