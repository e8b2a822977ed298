import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { readCluster } from '../driver/inventory.js'
import { checkCanaries } from '../shared/canaries.js'
import { expectVoters, readStatus } from '../shared/status.js'

/** Checks the canaries, that the nodes are the hosts, and that all etcd members vote. */
export const checkHealth = (cluster: Cluster): Promise<void> =>
  eventually(async () => {
    await checkCanaries(cluster, cluster.servers.slice(0, 1))
    assert.equal((await cluster.kubectl('get nodes -o name')).split('\n').length, cluster.hosts.length)
    const { length } = Object.keys(readCluster(cluster.inventory).children!.etcd?.hosts ?? cluster.servers)
    const isExternal = (cluster.vars.kubeadm_cluster_config as { etcd?: { external?: object } })?.etcd
      ?.external
    expectVoters(await readStatus(cluster, 'strict=true'), isExternal ? 0 : length)
  })
