import os from 'node:os'
import { readText } from '../core/files.js'

/** Returns the interface of the default route with the lowest metric, given the content of /proc/net/route. */
export function defaultInterface(routes: string): string | undefined {
  const found = routes
    .split('\n')
    .slice(1)
    .map((line) => line.split('\t'))
    .filter(
      ([, destination, , flags]) =>
        destination === '00000000' && (Number.parseInt(flags ?? '0', 16) & 1) === 1,
    )
    .sort((a, b) => Number(a[6]) - Number(b[6]))
  return found[0]?.[0]
}

/** Returns the first IPv4 address of an interface. */
export const addressOf = (name: string): string | undefined =>
  os.networkInterfaces()[name]?.find(({ family, internal }) => family === 'IPv4' && !internal)?.address

/** Returns the address that k3s uses by default. @throws Error if the host has no default route, as k3s does */
export function hostAddress(): string {
  const name = defaultInterface(readText('/proc/net/route') ?? '')
  const address = name === undefined ? undefined : addressOf(name)
  if (address === undefined)
    throw new Error('no default routes found in "/proc/net/route" or "/proc/net/ipv6_route"')
  return address
}
