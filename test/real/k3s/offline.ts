import assert from 'node:assert/strict'
import { appendFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { labFiles } from '../../lab/paths.js'
import { startMirror } from '../../support/mirror.js'
import { apply } from '../shared/apply.js'
import { createCanaries } from '../shared/canaries.js'
import type { ExampleCluster } from './example.js'
import { checkRelease } from './release.js'

/** Creates the cluster from a download. The mirror is on the controller's loopback, which no host can reach. */
export async function offline(cluster: ExampleCluster): Promise<void> {
  const [release] = cluster.releases
  const mirror = await startMirror(labFiles(cluster.lab.dir).k3s)
  const binary = join(cluster.dir, 'files', release, 'k3s')
  try {
    cluster.set({ airgap_dir: 'files', k3s_mirror: mirror.url })
    mirror.damaged.add(`${release}/k3s`)
    await cluster.failsWith(['download', 'checksum mismatch'], 'download')
    assert.ok(!existsSync(binary))
    mirror.damaged.clear()
    await cluster.play('download')

    appendFileSync(binary, 'damaged')
    await cluster.failsWith(['release-files', 'checksum'], 'apply', '--yes')
    await cluster.play('download')
    assert.equal(mirror.served.filter((path) => path.includes('images')).length, 1)
  } finally {
    mirror.close()
  }
  await apply(cluster)
  await checkRelease(cluster, release)
  await createCanaries(cluster)
}
