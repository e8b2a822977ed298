import { it } from 'vitest'
import { rebuild, rejoinServers, resetNodes, scaledPool } from '../../real/shared/daily-uses.js'
import { isSlow } from '../../slow.js'
import { noTimeout, withCluster } from './random.js'

const steps = [scaledPool, resetNodes, ...(isSlow ? [rejoinServers] : []), rebuild]

it(
  `runs the daily uses ${steps.map(({ name }) => name).join(', ')}`,
  () =>
    withCluster('ha', async ({ cluster }) => {
      for (const step of steps) await step(cluster)
    }),
  noTimeout,
)
