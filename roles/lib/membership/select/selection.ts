import { optionText, type Reason, refusal } from 'tsplay/kit'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import type { InventoryHost } from '../../cluster/host-match.js'
import type { Hosts } from '../../cluster/types.js'
import { findNamed } from './names.js'

interface Candidates {
  readonly nodes: readonly ClusterNode[]
  readonly hosts: readonly InventoryHost[]
  readonly etcdHosts: Hosts
  readonly active: Hosts
}

/** Returns the host that a name means, if the run can change it. */
export function namedHost(
  text: string,
  { nodes, hosts, etcdHosts, active }: Candidates,
): string | { problem: Reason } {
  const members = etcdHosts.map((name) => ({ name, server: false, agent: false, addresses: [] }))
  const found = findNamed(text, nodes, [...hosts, ...members])
  if ('problem' in found) return found
  const host = 'node' in found ? found.node.host : found.host.name
  if (host === null)
    return {
      problem: refusal(
        `no host of this run is the node ${text}`,
        'Add its host to the inventory, and do not exclude it with --limit',
      ),
    }
  if (active.includes(host)) return host
  if (etcdHosts.includes(host))
    return {
      problem: refusal(
        `${host} is a separate etcd host`,
        `Add ${optionText('with_etcd')}, and do not exclude it with --limit`,
      ),
    }
  return {
    problem: refusal(`--limit excludes ${host}`, {
      text: 'Run it without --limit',
      repeat: true,
      limit: null,
    }),
  }
}
