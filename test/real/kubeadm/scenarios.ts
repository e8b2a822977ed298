import { expect } from 'vitest'
import { kubeadmApplications } from '../applications/scenario.js'
import { Cluster } from '../driver/cluster.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { kubeadmInterruptions } from '../interruptions/scenario.js'
import { kubeadmLosses } from '../losses/scenario.js'
import { kubeadmLists } from '../network/lists-scenario.js'
import { packets } from '../network/packets.js'
import { objectsScenario } from '../objects/scenario.js'
import { offsiteScenario } from '../offsite/scenario.js'
import { planSteps } from '../plans/steps.js'
import { dailyOrder } from '../shared/daily-uses.js'
import { earlierSteps } from '../shared/earlier.js'
import { sharedSteps } from '../shared/steps.js'
import { kubeadmVolumes } from '../volumes/scenario.js'
import * as adoption from './adoption.js'
import { apiDown, resetWithoutApi, restartingApi } from './api-down.js'
import * as changes from './changes.js'
import { again, check, create, plan, reset, scale, verify } from './daily.js'
import * as effects from './effects.js'
import * as etcdHosts from './etcd-hosts.js'
import * as externalCa from './external-ca.js'
import * as failures from './failures.js'
import { storedBackup, wrongBackups } from './guards.js'
import { checkHealth } from './health.js'
import { patch } from './patch.js'
import { plain } from './plain.js'
import { PlannedCluster } from './plans.js'
import { registry } from './registry.js'
import { safeDefaults, schedule } from './schedule.js'
import { secrets } from './secrets.js'
import { abandoned, prepare, shards } from './shards.js'
import * as sources from './sources.js'
import { verifyInTerminal } from './transcript.js'
import { resolvers, ubuntu } from './ubuntu.js'
import * as unfinished from './unfinished.js'

const steps: Readonly<Record<string, (cluster: Cluster) => Promise<void>>> = {
  ...{ check, create, again, plan, verify, scale, reset, prepare, shards, abandoned, plain, registry, patch },
  wrongBackups,
  storedBackup,
  packets,
  ubuntu,
  resolvers,
  verifyInTerminal,
  'api-down': apiDown,
  resetWithoutApi,
  restartingApi,
  schedule,
  safeDefaults,
  secrets,
  ...adoption,
  ...changes,
  ...etcdHosts,
  ...externalCa,
  ...failures,
  ...sources,
  ...unfinished,
  ...sharedSteps,
}

interface Outline {
  readonly servers: number
  /** Hosts that are not in the first inventory. */
  readonly spares?: number
  readonly steps: string
}

/** The steps that leave the canaries as they are, check them themselves, or leave no whole cluster. */
const withoutCanaries =
  'authorities newBadController person prepare shards check again plan verify verifyInTerminal packets wrongBackups storedBackup safeDefaults backup reset etcdReset resetWithoutApi release cutAgent withoutAgent random'.split(
    ' ',
  )
const ClusterOfRun = options.plans ? PlannedCluster : Cluster

/** Each scenario starts on fresh hosts, with one agent. */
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
    if (!withoutCanaries.includes(step) && cluster.vars.distribution === 'kubeadm') await checkHealth(cluster)
  },
})

/** One server, without an agent and without canaries. */
const effectsScenario: Scenario<Cluster> = {
  lab: { nodes: 1, servers: 1, kubeadm: true, k3s: '' },
  prepare: (lab) => new Cluster(lab).configure(['server-1'], []),
  open: (lab) => new Cluster(lab),
  steps: effects,
  order:
    'bare unenforcedPolicy crashingProxy copiedManifest deletedProxy failedProbes deadRestore kubeletSettings calicoLeftovers'.split(
      ' ',
    ),
}

const plansScenario: Scenario<Cluster> = {
  lab: { nodes: 5, servers: 3, kubeadm: true, k3s: '' },
  prepare: (lab) => new Cluster(lab).configure(['server-1'], ['agent-1']),
  open: (lab) => new Cluster(lab),
  steps: planSteps,
}

export const kubeadmScenarios = {
  'kubeadm-daily': scenarioOf({
    servers: 1,
    steps:
      'check create again plan verifyInTerminal packets person wrongBackups storedBackup safeDefaults scale restartingApi reset',
  }),
  'kubeadm-uses': {
    ...scenarioOf({ servers: 3, steps: dailyOrder.join(' ') }),
    afterStep: async () => undefined,
  },
  'kubeadm-applications': kubeadmApplications,
  'kubeadm-volumes': kubeadmVolumes,
  'kubeadm-shards': scenarioOf({ servers: 1, steps: 'prepare create shards reset' }),
  'kubeadm-single': scenarioOf({
    servers: 1,
    steps:
      'newBadController create abandoned addons secrets certificates driver reboot badFlags badController killedController goodController api-down backup restore move plainBackup',
  }),
  'kubeadm-in-use': scenarioOf({
    servers: 1,
    steps: 'create again verify volumes reinstalled lostWorkload renamed reset',
  }),
  'kubeadm-broken': scenarioOf({
    servers: 1,
    steps:
      'create fullDisk fullTmp cordoned oldInventory stoppedRuntime spaceAlarm crashingApi expiredCertificates changedAddress resetWithoutApi',
  }),
  'kubeadm-absent': scenarioOf({ servers: 1, steps: 'create cutAgent withoutAgent catchUp' }),
  'kubeadm-unfinished': scenarioOf({
    servers: 1,
    spares: 0,
    steps: 'blockedPods editedAddons unreadyNode stoppedDns',
  }),
  'kubeadm-schedule': scenarioOf({
    servers: 1,
    steps: 'create schedule tunnel expiringCertificate forcedReboot copiedBackup',
  }),
  'kubeadm-external-ca': scenarioOf({
    servers: 1,
    steps: 'keyless again person keylessRenew backup restore keylessGrow noKeys upgrade reset',
  }),
  'kubeadm-etcd': scenarioOf({
    servers: 1,
    spares: 4,
    steps:
      'etcdCreate etcdKept etcdReplace etcdRebooted etcdReboot etcdRepair etcdRenew backup restore etcdLost etcdServer upgrade etcdReset',
  }),
  'kubeadm-random': scenarioOf({ servers: 1, steps: 'create random' }),
  'kubeadm-ubuntu': scenarioOf({
    servers: 1,
    steps: 'ubuntu again verify registry patch removedApi dns resolvers upgrade dnsKept',
  }),
  'kubeadm-access': scenarioOf({
    servers: 1,
    steps: 'authorities create again chain person groups faults certificates backup move chain',
  }),
  'kubeadm-adopted': scenarioOf({
    servers: 1,
    steps: 'plain adopt grow upgradePackages again backup restore',
  }),
  'kubeadm-sources': scenarioOf({ servers: 1, steps: 'external mirror packages chart release' }),
  'kubeadm-apply': scenarioOf({
    servers: 3,
    steps:
      'authorities applyCreate chain zones applyMarks applyAddons applyUpgrade applyPrune applyServer applyDead',
  }),
  'kubeadm-ha': scenarioOf({
    servers: 3,
    steps:
      'check killed again check failover lostQuorum upgrade settings badFlags badController goodController damagedMember deadApi replace backup restore hungKubelet shrink reset',
  }),
  'kubeadm-earlier': scenarioOf({
    servers: 3,
    steps: earlierSteps.join(' ').replace('earlierBackup', '$& earlierOnEmptyServers plainAfterRestarts'),
  }),
  'kubeadm-effects': effectsScenario,
  'kubeadm-plans': plansScenario,
  'kubeadm-objects': objectsScenario(false),
  'kubeadm-losses': kubeadmLosses,
  'kubeadm-lists': kubeadmLists,
  'kubeadm-interruptions': kubeadmInterruptions,
  'kubeadm-offsite': offsiteScenario('kubeadm'),
}
