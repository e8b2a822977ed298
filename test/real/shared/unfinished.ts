import assert from 'node:assert/strict'
import { stateOf } from '../../lab/lab.js'
import { filterTraffic } from '../../lab/network.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { apply } from './apply.js'
import { createCanaries } from './canaries.js'
import { planIn } from './plan.js'

/** Asserts that two applies fail with this problem, and that the second begins with a check. Returns its subject. */
async function failsTwice(cluster: Cluster, code: string, ...options: string[]): Promise<string> {
  const attempt = () => cluster.runFailing(code, ['apply', '--yes', ...options, '-i', 'inventory.yaml'])
  await attempt()
  const [first] = planIn(await attempt()).steps
  assert.equal(first?.action, 'check')
  return first?.note ?? ''
}

/** Creates the cluster while the lab's bridge drops the packets of pods. */
export async function createWithBlockedPods(cluster: Cluster): Promise<void> {
  const { dir } = cluster.lab
  const packets = isKubeadm(cluster) ? ['-d', '10.244.0.0/16'] : ['-p', 'udp', '--dport', '8472']
  const admit = await filterTraffic(dir, stateOf(dir), ...packets, '-j', 'DROP')
  try {
    assert.match(await failsTwice(cluster, 'pod-network'), /pod network/)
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
  await failsTwice(cluster, 'cluster-dns', '-e', 'cluster_dns_timeout=2')
  await cluster.kubectl('-n kube-system delete quota full')
  await apply(cluster)
}
