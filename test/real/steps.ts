import { checkCanaries } from './canaries.js'
import type { Cluster } from './cluster.js'
import * as operations from './operations.js'
import * as recovery from './recovery.js'

const steps: Readonly<Record<string, (cluster: Cluster) => Promise<void>>> = { ...operations, ...recovery }

export const stepNames = Object.keys(steps)

/** Runs a step, and checks that the canaries have survived it. */
export async function runStep(cluster: Cluster, name: string): Promise<void> {
  await steps[name]!(cluster)
  if (name !== 'reset') await checkCanaries(cluster)
}
