import { expect } from 'vitest'
import { kubeadmLosses } from '../losses/scenario.js'
import { packets } from '../network/packets.js'
import { objectsScenario } from '../objects/scenario.js'
import { offsiteScenario } from '../offsite/scenario.js'
import { describeScenarios, options, type Scenario } from '../scenario.js'
import { createByEarlier } from '../shared/earlier.js'
import { sharedSteps } from '../shared/steps.js'
import * as adoption from './adoption.js'
import { apiDown, resetWithoutApi } from './api-down.js'
import { checkCanaries, createCanaries } from './canaries.js'
import * as changes from './changes.js'
import { Cluster } from './cluster.js'
import { again, check, create, kept, plan, reset, scale, verify } from './daily.js'
import * as effects from './effects.js'
import * as etcdHosts from './etcd-hosts.js'
import * as externalCa from './external-ca.js'
import * as failures from './failures.js'
import { wrongBackups } from './guards.js'
import { patch } from './patch.js'
import { plain } from './plain.js'
import { PlannedCluster } from './plans.js'
import { registry } from './registry.js'
import { schedule } from './schedule.js'
import { secrets } from './secrets.js'
import { abandoned, prepare, shards } from './shards.js'
import * as sources from './sources.js'
import { verifyInTerminal } from './transcript.js'
import { ubuntu } from './ubuntu.js'
import * as unfinished from './unfinished.js'

const steps: Readonly<Record<string, (cluster: Cluster) => Promise<void>>> = {
  ...{ check, create, again, plan, verify, scale, reset, prepare, shards, abandoned, plain, registry, patch },
  kept,
  wrongBackups,
  packets,
  ubuntu,
  verifyInTerminal,
  'api-down': apiDown,
  resetWithoutApi,
  schedule,
  secrets,
  ...adoption,
  ...changes,
  ...etcdHosts,
  ...externalCa,
  ...failures,
  ...sources,
  ...unfinished,
  ...sharedSteps,
  async earlierCreate(cluster) {
    await createByEarlier(cluster, options.earlier)
    await createCanaries(cluster)
  },
}

interface Outline {
  readonly servers: number
  /** Hosts that are not in the first inventory. */
  readonly spares?: number
  readonly steps: string
}

/** Each scenario starts on fresh hosts, with one agent. */
const scenarios: Readonly<Record<string, Outline>> = {
  daily: {
    servers: 1,
    steps: 'check create again plan verifyInTerminal packets person wrongBackups scale reset',
  },
  nightly: { servers: 1, steps: 'prepare create shards reset plain adopt grow' },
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
  absent: { servers: 1, steps: 'create cutAgent withoutAgent catchUp' },
  unfinished: { servers: 1, spares: 0, steps: 'blockedPods editedAddons unreadyNode stoppedDns' },
  dns: { servers: 1, steps: 'create dns upgrade dnsKept' },
  'removed-api': { servers: 1, steps: 'create removedApi' },
  schedule: { servers: 1, steps: 'create schedule tunnel expiringCertificate forcedReboot copiedBackup' },
  'external-ca': {
    servers: 1,
    steps: 'keyless again person keylessRenew backup restore keylessGrow noKeys upgrade reset',
  },
  etcd: {
    servers: 1,
    spares: 4,
    steps:
      'etcdCreate again etcdReplace etcdReboot etcdRepair etcdRenew backup restore etcdLost etcdServer etcdReset',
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
      'check killed again check failover lostQuorum upgrade settings badFlags damagedMember deadApi replace backup restore hungKubelet shrink reset',
  },
}

/** The steps that leave the canaries as they are, or leave no whole cluster. */
const withoutCanaries =
  'authorities person prepare shards check again plan verify verifyInTerminal packets wrongBackups backup reset etcdReset resetWithoutApi release cutAgent withoutAgent'.split(
    ' ',
  )
const ClusterOfRun = options.plans ? PlannedCluster : Cluster

const scenarioOf = ({ servers, spares = 1, steps: order }: Outline): Scenario<Cluster> => ({
  lab: { nodes: servers + 1 + spares, servers, kubeadm: true, k3s: '' },
  prepare: (lab) =>
    new Cluster(lab).configure(
      lab.hosts.filter(({ kind }) => kind === 'server').map(({ name }) => name),
      ['agent-1'],
    ),
  open: (lab) => new ClusterOfRun(lab),
  steps,
  order: order.split(' '),
  async afterStep(cluster, step) {
    if (cluster instanceof PlannedCluster) expect.soft(cluster.deviations.splice(0)).toEqual([])
    if (!withoutCanaries.includes(step) && cluster.vars.distribution === 'kubeadm')
      await checkCanaries(cluster)
  },
})

const all = Object.entries(scenarios).map(([name, scenario]) => [name, scenarioOf(scenario)] as const)

/** One server, without an agent and without canaries. */
const effectsScenario: Scenario<Cluster> = {
  lab: { nodes: 1, servers: 1, kubeadm: true, k3s: '' },
  prepare: (lab) => new Cluster(lab).configure(['server-1'], []),
  open: (lab) => new Cluster(lab),
  steps: effects,
  order: 'bare copiedManifest deletedProxy failedProbes deadRestore kubeletSettings calicoLeftovers'.split(
    ' ',
  ),
}

describeScenarios(
  'kubeadm',
  {
    ...Object.fromEntries([...all, ['effects', effectsScenario] as const]),
    objects: objectsScenario(false),
    losses: kubeadmLosses,
    offsite: offsiteScenario('kubeadm'),
  },
  ['daily'],
)
