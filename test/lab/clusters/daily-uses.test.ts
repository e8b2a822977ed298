import { it } from 'vitest'
import { rebuild, rejoinServers, resetNodes, scaledPool } from '../../real/shared/daily-uses.js'
import { noTimeout, withCluster } from './random.js'

it(
  'keeps a pool scaled, resets nodes, joins servers again one at a time, and rebuilds the cluster',
  () =>
    withCluster('ha', async ({ cluster }) => {
      for (const step of [scaledPool, resetNodes, rejoinServers, rebuild]) await step(cluster)
    }),
  noTimeout,
)
