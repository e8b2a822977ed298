import { hostList } from 'tsplay/kit'
import { type InventoryHost, unidentifiedHosts } from '../../cluster/host-match.js'

type Nodes = readonly { readonly host: string | null }[]

/** Returns the unread hosts that match no node, while a node matches no host. Such a node may be theirs. */
export const doubtfulHosts = (nodes: Nodes, hosts: readonly InventoryHost[]): string[] =>
  nodes.some(({ host }) => host === null) ? unidentifiedHosts(nodes, hosts) : []

export const doubtText = (nodes: readonly string[], hosts: readonly string[]): string =>
  `${hostList(hosts)} could not be read, and may be the host of ${hostList(nodes, { noun: 'node' })}`

/** Moves the doubtful hosts to the front of each group, so that no other host takes their place in a pool. */
export function doubtfulFirst(
  groups: Readonly<Record<string, readonly string[]>>,
  nodes: Nodes,
  hosts: readonly InventoryHost[],
): typeof groups {
  const doubtful = new Set(doubtfulHosts(nodes, hosts))
  const sorted = (members: readonly string[]) =>
    members.toSorted((a, b) => Number(doubtful.has(b)) - Number(doubtful.has(a)))
  return Object.fromEntries(Object.entries(groups).map(([name, members]) => [name, sorted(members)]))
}
