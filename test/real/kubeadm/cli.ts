import { parseArgs } from 'node:util'
import { labDown, labUp, openLab } from '../../lab/lab.js'
import { labDir } from '../../lab/paths.js'
import { packets } from '../network/packets.js'
import { sharedSteps } from '../shared/steps.js'
import * as adoption from './adoption.js'
import { apiDown, resetWithoutApi } from './api-down.js'
import { checkCanaries } from './canaries.js'
import * as changes from './changes.js'
import { Cluster } from './cluster.js'
import { again, check, create, kept, plan, reset, scale, verify } from './daily.js'
import * as failures from './failures.js'
import { patch } from './patch.js'
import { plain } from './plain.js'
import { PlannedCluster } from './plans.js'
import { registry } from './registry.js'
import { secrets } from './secrets.js'
import { abandoned, prepare, shards } from './shards.js'
import * as sources from './sources.js'
import { ubuntu } from './ubuntu.js'

const steps: Readonly<Record<string, (cluster: Cluster) => Promise<void>>> = {
  ...{ check, create, again, plan, verify, scale, reset, prepare, shards, abandoned, plain, registry, patch },
  kept,
  packets,
  ubuntu,
  'api-down': apiDown,
  resetWithoutApi,
  secrets,
  ...adoption,
  ...changes,
  ...failures,
  ...sources,
  ...sharedSteps,
}

/** Each scenario starts on fresh hosts, with one agent. */
const scenarios: Readonly<Record<string, { servers: number; steps: string }>> = {
  daily: {
    servers: 1,
    steps: 'check prepare create again plan verify packets person shards scale reset plain adopt grow',
  },
  single: {
    servers: 1,
    steps:
      'create abandoned addons secrets registry certificates driver reboot patch badFlags api-down backup restore move',
  },
  'in-use': { servers: 1, steps: 'create again verify volumes reinstalled renamed reset' },
  broken: {
    servers: 1,
    steps:
      'create fullDisk cordoned oldInventory stoppedRuntime spaceAlarm crashingApi expiredCertificates changedAddress resetWithoutApi',
  },
  random: { servers: 1, steps: 'create random' },
  ubuntu: { servers: 1, steps: 'ubuntu again verify registry patch upgrade' },
  access: {
    servers: 1,
    steps: 'authorities create again chain person groups faults certificates backup move chain',
  },
  'access-ha': { servers: 3, steps: 'authorities create chain zones' },
  adopted: { servers: 1, steps: 'plain adopt upgradePackages again backup restore' },
  sources: { servers: 1, steps: 'external mirror packages chart release' },
  apply: {
    servers: 3,
    steps: 'applyCreate applyMarks applyAddons applyUpgrade applyPrune applyServer applyDead',
  },
  ha: {
    servers: 3,
    steps:
      'check killed again check failover lostQuorum upgrade settings badFlags replace backup restore shrink reset',
  },
}

const usage = `Usage: npm run test:kubeadm -- [--steps A,B] [--keep] [--continue] [--plans] [${Object.keys(scenarios).join(' | ')}]

  --steps A,B   ${Object.keys(steps).join(', ')}
  --keep        leave the lab up
  --continue    use the cluster that --keep has left
  --plans       compare the plan of each operation with the journals of the hosts`

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    steps: { type: 'string' },
    keep: { type: 'boolean' },
    continue: { type: 'boolean' },
    plans: { type: 'boolean' },
  },
})
const scenario = scenarios[positionals[0] ?? 'daily']
const chosen = (values.steps ?? scenario?.steps ?? '').split(/[ ,]/)
if (!scenario || !chosen.every((name) => Object.hasOwn(steps, name))) {
  console.error(usage)
  process.exit(1)
}
const dir = `${labDir()}-kubeadm`
const ClusterOfRun = values.plans ? PlannedCluster : Cluster
const cleanUp = async () => values.keep || labDown(dir)

async function freshCluster(servers: number): Promise<Cluster> {
  await labDown(dir)
  const lab = await labUp({ nodes: servers + 2, servers, kubeadm: true, k3s: '' }, console.error, dir)
  const cluster = new ClusterOfRun(lab)
  cluster.configure(
    lab.hosts.filter(({ kind }) => kind === 'server').map(({ name }) => name),
    ['agent-1'],
  )
  return cluster
}

/** Returns the number of steps that passed. Steps build on each other, so the first failure ends the scenario. */
async function runSteps(cluster: Cluster): Promise<number> {
  for (const [at, name] of chosen.entries()) {
    const start = Date.now()
    try {
      await steps[name]!(cluster)
      if (
        ![
          'authorities',
          'person',
          'prepare',
          'shards',
          'check',
          'again',
          'plan',
          'verify',
          'packets',
          'backup',
          'reset',
          'resetWithoutApi',
          'release',
        ].includes(name) &&
        cluster.vars.distribution === 'kubeadm'
      )
        await checkCanaries(cluster)
    } catch (error) {
      console.log(`\nFailed:\nkubeadm, step ${name}: ${(error as Error).message.replace(/\n+/g, '\n')}\n`)
      return at
    }
    console.log(`ok ${name}, ${Math.round((Date.now() - start) / 1000)} s`)
  }
  return chosen.length
}

Object.assign(process.env, { TSPLAY_JOURNAL: 'none', TSPLAY_KEEP_CONNECTIONS: '0' })
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => cleanUp().finally(() => process.exit(130)))
try {
  const cluster = values.continue ? new ClusterOfRun(openLab(dir)) : await freshCluster(scenario.servers)
  const passed = await runSteps(cluster)
  const deviations = cluster instanceof PlannedCluster ? cluster.deviations : []
  if (deviations.length > 0) console.log(`\nFailed:\n${deviations.join('\n')}\n`)
  const failedSteps = Math.min(1, chosen.length - passed)
  const failed = failedSteps + deviations.length
  console.log(`${passed} passed, ${failed} failed, ${chosen.length - passed - failedSteps} skipped`)
  process.exitCode = Math.min(1, failed)
} finally {
  await cleanUp()
}
