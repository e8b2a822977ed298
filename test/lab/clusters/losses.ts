import { afterAll, beforeAll, it } from 'vitest'
import { LossyCluster } from '../../real/losses/cluster.js'
import { labDown, labUp } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

/** Runs the cases in turn on one cluster. It has its own lab, because replacements need spare hosts. */
export function testLosses(cases: Record<string, (cluster: LossyCluster) => Promise<void>>): void {
  const dir = `${ourLabDir()}-losses`
  let cluster: LossyCluster
  beforeAll(async () => {
    cluster = new LossyCluster(await labUp({ nodes: 9, servers: 6 }, () => undefined, dir), { root, program })
    await cluster.create(['server-1', 'server-2', 'server-3'], ['agent-1', 'agent-2'])
  })
  afterAll(() => labDown(dir))
  let hasFailed = false
  // Every run and every wait has its own limit.
  for (const [name, run] of Object.entries(cases))
    it(name, { timeout: 0 }, async ({ skip }) => {
      skip(hasFailed, 'an earlier case has failed')
      hasFailed = true
      await run(cluster)
      hasFailed = false
    })
}
