import { writeAddress } from 'tsplay/kit'
import { contains } from './blocks.js'
import { apiPorts, type Restrictions, sourcesOf } from './restrictions.js'

/** Decodes an address of /proc/net/tcp or tcp6: words of 32 bits in the byte order of the host. */
function readKernelAddress(hex: string, isBigEndian: boolean): string {
  const words = hex
    .match(/.{8}/g)!
    .map((word) => (isBigEndian ? word : word.match(/../g)!.reverse().join('')))
  const digits = words.join('').replace(/^0{20}FFFF(?=.{8}$)/i, '')
  return writeAddress({ version: digits.length === 8 ? 4 : 6, value: BigInt(`0x${digits}`) })
}

/**
 * Returns the addresses that are connected to the API now, and that the table would block.
 * @param connections the lines of clients.sh
 */
export function blockedClients(request: Restrictions, connections: readonly string[]): string[] {
  const { nodes, networks, pods, api } = sourcesOf(request)
  const admitted = ['127.0.0.0/8', '::1', ...nodes, ...networks, ...pods, ...api]
  const ports = apiPorts(request.cluster)
  const isBigEndian = connections.includes('big-endian')
  const clients = connections.flatMap((line) => {
    const [, local, port, remote] = /^(\w+):(\w+) (\w+):\w+$/.exec(line) ?? []
    const isClient = remote !== undefined && remote !== local && ports.includes(Number.parseInt(port!, 16))
    return isClient ? readKernelAddress(remote, isBigEndian) : []
  })
  return [...new Set(clients)].filter((client) => !admitted.some((each) => contains(each, client))).sort()
}
