import { didYouMean, hostList, type Reason, refusal } from 'tsplay/kit'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import { type InventoryHost, joinedAs } from '../../cluster/host-match.js'

type Named = { readonly node: ClusterNode } | { readonly host: InventoryHost } | { readonly problem: Reason }

/** Finds what a name means: NAME of a node or of an inventory host, node/NAME, or host/NAME. */
export function findNamed(
  text: string,
  nodes: readonly ClusterNode[],
  hosts: readonly InventoryHost[],
): Named {
  const [, kind, name = ''] = /^(?:(node|host)\/)?(.*)$/s.exec(text)!
  const node = kind === 'host' ? undefined : nodes.find((each) => each.name === name.toLowerCase())
  const host = kind === 'node' ? undefined : hosts.find((each) => each.name === name)
  const nodeOfHost = host && (nodes.find((each) => each.host === host.name)?.name ?? joinedAs(host))
  if (node && nodeOfHost !== undefined && nodeOfHost !== node.name)
    return {
      problem: `${name} is the name of a node, and of the host of the node ${nodeOfHost}: say node/${name} or host/${name}`,
    }
  if (node) return { node }
  const meant =
    host ?? (kind === 'host' ? undefined : hosts.find((each) => joinedAs(each) === name.toLowerCase()))
  if (meant) return { host: meant }
  const names = nodes.map((each) => each.name)
  const guess = didYouMean(name, [...names, ...hosts.map((each) => each.name)])
  const known = hostList(names, { noun: 'node' }) || 'not known, since no API server is reachable'
  return {
    problem: refusal(
      `no node and no host of the inventory is called ${name}; the nodes are ${known}`,
      ...(guess ? [`Did you mean '${guess}'?`] : []),
    ),
  }
}
