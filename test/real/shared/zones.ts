import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'

/** Checks the zone warning, which preflight derives from the inventory and status from node labels. Needs three servers. */
export async function zones(cluster: Cluster): Promise<void> {
  const warning = /zone a has 2 of 3 etcd members/
  cluster.set({ cluster_node_zone: "<%= inventory_hostname === 'server-3' ? 'b' : 'a' %>" })
  assert.match(await cluster.play('preflight'), warning)
  cluster.set({ cluster_node_zone: undefined })
  assert.doesNotMatch(await cluster.play('status'), /zone/)
  await cluster.kubectl('label node server-1 server-2 topology.kubernetes.io/zone=a')
  assert.match(await cluster.play('status'), warning)
  await cluster.kubectl('label node server-1 server-2 topology.kubernetes.io/zone-')
}
