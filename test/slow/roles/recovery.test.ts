import { afterAll, beforeAll, describe, it } from 'vitest'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'
import { root } from '../../lab/roles/play.js'
import { ExampleCluster } from '../../real/k3s/example.js'
import { steps as allSteps, checkAfter } from '../../real/k3s/steps.js'

// The steps of `npm run test:real` that need no containers. These inventories have no token.
describe.each([
  ['init', ['create', 'stopped', 'backup', 'token', 'channel', 'rollback', 'move']],
  ['single', ['create', 'pools', 'budget', 'limit', 'reset', 'plugin']],
  ['split', ['create', 'quorum', 'stopped', 'backup', 'upgrade', 'token', 'rollback', 'move']],
] as const)('the inventory %s', (name, steps) => {
  const lab = openLab(ourLabDir())
  const cluster = new ExampleCluster(lab, name, { root, program }, ['v1.34.2+k3s1', 'v1.35.0+k3s1'])
  const resetHosts = () =>
    Promise.all([...new Set([...cluster.hosts, 'agent-2'])].map((host) => lab.fresh(host)))

  beforeAll(async () => {
    await resetHosts()
    await cluster.copyExample()
    return cluster.serve()
  })
  afterAll(resetHosts)

  it.each(steps)('passes the step %s', async (step) => {
    await allSteps[step]!(cluster)
    await checkAfter(cluster, step)
  })
})
