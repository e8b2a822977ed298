import { type Reason, refusal } from 'tsplay/kit'
import type { ClusterNode } from '../cluster/cluster-view.js'
import { type InventoryHost, joinedAs, sharesAddress } from '../cluster/host-match.js'
import { findNamed } from './select/names.js'

export interface LeavingNode extends ClusterNode {
  /** Whether the node is already deleted. Its host may still need a reset. */
  readonly absent: boolean
}

type Found = LeavingNode | { readonly problem: Reason }

/** Finds the node to remove, by a name as `findNamed` takes it. */
export function findLeaving(
  text: string,
  nodes: readonly ClusterNode[],
  hosts: readonly InventoryHost[],
): Found {
  const found = findNamed(text, nodes, hosts)
  if ('problem' in found) return found
  return 'node' in found ? checkMachine(found.node, hosts) : ofHost(found.host, nodes, hosts)
}

const anotherMachine = (host: string, node: string) => ({
  problem: refusal(`${host} has joined as ${node}, but that node runs on a machine with another machine ID`, {
    text: `Correct the address of ${host}, or reset that host`,
    command: 'reset',
    limit: host,
  }),
})

/** A Ready node reports its current machine, so a host with its name and another ID is a former or a copied machine. */
function checkMachine(node: ClusterNode, hosts: readonly InventoryHost[]): Found {
  const { identity } = hosts.find(({ name }) => name === node.host) ?? {}
  const differs = identity?.joined && identity.machine && node.machine && identity.machine !== node.machine
  return differs && node.ready ? anotherMachine(node.host!, node.name) : { ...node, absent: false }
}

function ofHost(host: InventoryHost, nodes: readonly ClusterNode[], hosts: readonly InventoryHost[]): Found {
  const node = nodes.find((each) => each.host === host.name)
  if (node) return checkMachine(node, hosts)
  const name = joinedAs(host) ?? host.name.toLowerCase()
  if (nodes.some((each) => each.name === name))
    return host.identity?.joined
      ? anotherMachine(host.name, name)
      : {
          problem: `${host.name} is not a node: the node ${name} runs on another host. To remove that node, say node/${name}`,
        }
  const unlisted = nodes.filter((each) => each.host === null)
  if (!host.identity && unlisted.length > 0)
    return {
      problem: `${host.name} cannot be read, so its node is unknown. Name the node instead; these have no known host: ${unlisted.map((each) => each.name).join(', ')}`,
    }
  const former = host.identity?.joined ? undefined : unlisted.find((each) => sharesAddress(host, each))
  if (former)
    return {
      problem: `${host.name} has not joined, but the node ${former.name} has its address. To remove that node, say node/${former.name}`,
    }
  return {
    name,
    host: host.name,
    absent: true,
    server: host.server,
    addresses: host.addresses,
    cordoned: false,
    ready: false,
    voter: false,
    etcd: false,
    version: null,
    member: null,
  }
}
