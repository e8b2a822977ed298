import assert from 'node:assert/strict'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from './example.js'

/** Asserts that the release is installed on all hosts and running on all nodes. */
export async function checkRelease(cluster: ExampleCluster, release: string): Promise<void> {
  for (const printed of await cluster.onAll('k3s --version')) assert.ok(printed.includes(release), printed)
  await eventually(async () => {
    const running = await cluster.kubectl(
      "get nodes -o 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}'",
    )
    assert.deepEqual([...new Set(running.split(' '))], [release])
  })
}
