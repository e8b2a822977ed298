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
  // Only a run with a step shows its plan.
  cluster.set({ ...sourceSettings(cluster), extra_server_args: '--kubelet-arg=max-pods=101' })
  const { output } = await cluster.run(['cluster.yaml', '-i', 'inventory.yaml'])
  expect(output).toMatch(/^PLAN[\s\S]*! only .* now reach the API on server-1/m)
})
