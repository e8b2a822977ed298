import { afterAll, expect, it } from 'vitest'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'
import { root } from '../../lab/roles/play.js'
import { LossyCluster } from '../../real/losses/cluster.js'
import { sourceSettings } from '../../real/network/lists.js'

const cluster = new LossyCluster(openLab(ourLabDir()), { root, program })
afterAll(() => cluster.lab.fresh('server-1'))

it('the plan of cluster.yaml names the ports that a first list of sources closes', async () => {
  cluster.firewall = 'nftables'
  cluster.describe(['server-1'], [])
  await cluster.reinstall(cluster.hosts)
  await cluster.play('cluster')
  const output = await cluster.play('cluster', JSON.stringify(sourceSettings(cluster)))
  expect(output.slice(output.search(/^PLAN/m)).split('\n\n')[0]).toMatch(/! .*6443/)
})
