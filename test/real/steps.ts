import { checkCanaries } from './canaries.js'
import type { Cluster } from './cluster.js'
import * as daily from './daily.js'
import * as operations from './operations.js'
import * as recovery from './recovery.js'
import { sharedSteps } from './shared/steps.js'

const steps: Readonly<Record<string, (cluster: Cluster) => Promise<void>>> = {
  ...daily,
  ...operations,
  ...recovery,
  ...sharedSteps,
}

export const stepNames = Object.keys(steps)

/** Runs a step, then checks that the canary Secret and Deployment still work. */
export async function runStep(cluster: Cluster, name: string): Promise<void> {
  await steps[name]!(cluster)
  if (!['authorities', 'reset', 'plugin'].includes(name)) await checkCanaries(cluster)
}
