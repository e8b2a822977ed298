import assert from 'node:assert/strict'
import { stateOf } from '../../lab/lab.js'
import { filterTraffic } from '../../lab/network.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { apply, failingCommand } from './apply.js'
import { createCanaries } from './canaries.js'

/** Creates the cluster while the lab's bridge drops the packets of pods. */
export async function createWithBlockedPods(cluster: Cluster): Promise<void> {
  const { dir } = cluster.lab
  const packets = isKubeadm(cluster) ? ['-d', '10.244.0.0/16'] : ['-p', 'udp', '--dport', '8472']
  const admit = await filterTraffic(dir, stateOf(dir), ...packets, '-j', 'DROP')
  try {
    assert.match(await failingCommand(cluster, 'apply'), /cannot reach the pods/)
    assert.match(await failingCommand(cluster, 'apply'), /1\. check .*pod network.*cannot reach the pods/)
  } finally {
    await admit()
  }
  assert.match(await apply(cluster), /Pods on 2 nodes respond/)
  assert.doesNotMatch(await cluster.kubectl('get nodes --show-labels'), /unchecked|unfinished/)
  await createCanaries(cluster)
}

/** A quota keeps CoreDNS from getting its second pod. */
export async function missingReplica(cluster: Cluster): Promise<void> {
  await cluster.kubectl('-n kube-system create quota full --hard=pods=0')
  await eventually(async () => assert.match(await cluster.kubectl('-n kube-system get quota full'), /\/0/))
  cluster.set({ cluster_dns_nodes_per_replica: 1 })
  for (const expected of [/CoreDNS is not/, /1\. check .*CoreDNS is not/])
    assert.match(await failingCommand(cluster, 'apply', '-e', 'cluster_dns_timeout=2'), expected)
  await cluster.kubectl('-n kube-system delete quota full')
  await apply(cluster)
}
