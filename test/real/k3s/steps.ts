import * as backups from '../backups/steps.js'
import * as credentials from '../defaults/credentials.js'
import * as ingress from '../defaults/ingress.js'
import { bundleAndReset, createWithRustTools } from '../defaults/rust-tools.js'
import * as defaults from '../defaults/steps.js'
import { applyWithoutAgent } from '../shared/absent.js'
import { apply } from '../shared/apply.js'
import { checkCanaries } from '../shared/canaries.js'
import { randomOperations } from '../shared/random/random.js'
import { sharedSteps } from '../shared/steps.js'
import { createWithBlockedPods, missingReplica } from '../shared/unfinished.js'
import { tokenWithBrokenAgent } from './broken-agent.js'
import * as daily from './daily.js'
import type { ExampleCluster } from './example.js'
import { offline } from './offline.js'
import * as operations from './operations.js'
import { create } from './operations.js'
import * as recovery from './recovery.js'
import { checkRelease } from './release.js'
import { earlierOnEmptyServers } from './secrets.js'
import { sharedToken } from './tokens.js'
import { keepsDefaults } from './topologies.js'

export const steps: Readonly<Record<string, (cluster: ExampleCluster) => Promise<void>>> = {
  ...daily,
  ...defaults,
  ...ingress,
  ...operations,
  ...recovery,
  ...sharedSteps,
  ...backups,
  ...credentials,
  bundleAndReset,
  createWithRustTools,
  offline,
  missingReplica,
  tokenWithBrokenAgent,
  earlierOnEmptyServers,
  sharedToken,
  blockedPods: createWithBlockedPods,
  random: (cluster) =>
    randomOperations({
      cluster,
      selectNextRelease: () => cluster.selectRelease(cluster.releases[1]),
      checkHealth: () => checkCanaries(cluster, cluster.topology.api),
      async recreate() {
        await cluster.freshHosts([...cluster.hosts, cluster.topology.spare])
        await create(cluster)
      },
    }),
  withoutAgent(cluster) {
    cluster.selectRelease(cluster.releases[1])
    return applyWithoutAgent(cluster, cluster.releases[1])
  },
  async applyUpgrade(cluster) {
    cluster.selectRelease(cluster.releases[1])
    await apply(cluster)
    await checkRelease(cluster, cluster.releases[1])
  },
}

/** The steps that check the canaries themselves, or leave no whole cluster. */
const withoutCanaries =
  'authorities newBadController reset plugin applyServer earlierServer earlierAgent cutAgent withoutAgent random'.split(
    ' ',
  )

/** Checks that the canary Secret and Deployment still work after a step. */
export async function checkAfter(cluster: ExampleCluster, step: string): Promise<void> {
  if (keepsDefaults(cluster.name) || withoutCanaries.includes(step)) return
  await checkCanaries(cluster, cluster.topology.api)
}
