import assert from 'node:assert/strict'
import { sleep } from '../../lab/run.js'
import { offerUpdates, updatedVersions } from '../../lab/traits/updates.js'
import type { Cluster } from '../driver/cluster.js'
import { requestCanary, secret } from '../shared/canaries.js'
import { listing } from './daily.js'

/** Checks that both nodes are drained and updated, that only the agent reboots, and that the Deployment stays available. */
export async function patch(cluster: Cluster): Promise<void> {
  const [server, agent] = cluster.hosts as [string, string]
  // The disruption budget requires a second schedulable node.
  cluster.set({ kubeadm_schedulable: true })
  await cluster.play('cluster')
  await Promise.all(cluster.hosts.map((host) => cluster.sh(host, offerUpdates(host === agent))))
  const files = await cluster.onAll(listing)
  assert.match(await cluster.play('patch', '--check'), /updates: lab-tool 2\s+held back: containerd-lab 2/)
  assert.deepEqual(await cluster.onAll(listing), files)

  const bootTimes = () => cluster.onAll('cut -d " " -f 22 /proc/1/stat')
  const before = await bootTimes()
  const responses: string[] = []
  let isDone = false
  const polling = (async () => {
    for (; !isDone; await sleep(500)) responses.push(await requestCanary(cluster, server))
  })()
  const output = await cluster.play('patch').finally(() => {
    isDone = true
    return polling
  })
  console.log(
    `the Deployment answered ${responses.filter((each) => each === secret).length} of ${responses.length} requests`,
  )
  assert.deepEqual(new Set(responses), new Set([secret]))
  assert.equal(output.match(/drain node/g)?.length, 2)
  assert.deepEqual(
    (await bootTimes()).map((start, at) => start !== before[at]),
    [false, true],
  )
  assert.deepEqual(new Set(await cluster.onAll(updatedVersions)), new Set(['containerd-lab 1,lab-tool 2,']))
  await cluster.changesNothing('patch')
  await cluster.onAll('rm /etc/apt/apt.conf.d/99-updates')
}
