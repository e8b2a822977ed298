import { parseK3s } from '../../lab/k3s-releases.js'
import { type Lab, stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { k3sApplications } from '../applications/scenario.js'
import { installRustTools } from '../defaults/rust-tools.js'
import { options } from '../driver/options.js'
import { testedBuild } from '../driver/program.js'
import type { Scenario } from '../driver/scenario.js'
import { k3sInterruptions } from '../interruptions/scenario.js'
import { k3sLosses } from '../losses/scenario.js'
import { k3sLists } from '../network/lists-scenario.js'
import { secretsSteps } from '../objects/packaged.js'
import { objectsScenario } from '../objects/scenario.js'
import { traefikSteps } from '../objects/traefik.js'
import { offsiteScenario } from '../offsite/scenario.js'
import { earlierSecretSteps, secretSteps } from '../offsite/secrets.js'
import { dailyOrder } from '../shared/daily-uses.js'
import { earlierSteps } from '../shared/earlier.js'
import { k3sVolumes } from '../volumes/scenario.js'
import { ExampleCluster } from './example.js'
import { installDatabase, installSqlite, removeNameServers } from './services.js'
import { checkAfter, steps } from './steps.js'
import { type TopologyName, topologies } from './topologies.js'
import { tutorialScenario } from './tutorial.js'

const [old, next] = options.k3s ? parseK3s(options.k3s).versions : []

function scenarioOf(
  name: TopologyName,
  order: readonly string[] = topologies[name].steps,
): Scenario<ExampleCluster> {
  const clusterIn = (lab: Lab) => new ExampleCluster(lab, name, testedBuild, [old!, next!])
  let stop: (() => void) | undefined
  return {
    lab: { nodes: name === 'split' ? 6 : 5, servers: 3, k3s: options.k3s },
    async prepare(lab) {
      if (topologies[name].datastore === 'external') await installDatabase(lab)
      if (name === 'sudo-rs') await installRustTools(lab, clusterIn(lab).hosts)
      if (name === 'backups') await installSqlite(lab)
      if (name === 'absent')
        for (const host of ['server-1', 'agent-1', 'agent-2']) await lab.install(host, 'ufw')
      await isolateNetwork(lab.dir, stateOf(lab.dir))
      removeNameServers(
        lab,
        lab.hosts.map((host) => host.name),
      )
      await clusterIn(lab).copyExample(options.token ? { token: 'the-token-of-the-inventory' } : {})
    },
    async open(lab) {
      const cluster = clusterIn(lab)
      stop = await cluster.serve()
      return cluster
    },
    close: () => stop?.(),
    steps,
    order,
    afterStep: checkAfter,
  }
}

const packaged = { ...objectsScenario(true), afterStep: async () => undefined }

export const k3sScenarios = {
  'k3s-single': scenarioOf('single'),
  'k3s-ha': scenarioOf('ha'),
  'k3s-split': scenarioOf('split'),
  'k3s-database': scenarioOf('database'),
  'k3s-init': scenarioOf('init'),
  'k3s-airgap': scenarioOf('airgap'),
  'k3s-defaults': scenarioOf('defaults'),
  'k3s-sudo-rs': scenarioOf('sudo-rs'),
  'k3s-apply': scenarioOf('apply'),
  'k3s-uses': {
    ...scenarioOf('apply', dailyOrder),
    afterStep: async () => undefined,
  },
  'k3s-absent': scenarioOf('absent'),
  'k3s-unfinished': scenarioOf('unfinished'),
  'k3s-broken': scenarioOf('broken'),
  'k3s-random': scenarioOf('random'),
  'k3s-backups': scenarioOf('backups'),
  'k3s-earlier': scenarioOf(
    'apply',
    earlierSteps.flatMap((step) =>
      step === 'earlierBackup' ? [step, 'earlierOnEmptyServers', 'sharedToken'] : step,
    ),
  ),
  'k3s-tutorial': tutorialScenario(testedBuild.program),
  'k3s-losses': k3sLosses,
  'k3s-applications': k3sApplications,
  'k3s-volumes': k3sVolumes,
  'k3s-lists': k3sLists,
  'k3s-interruptions': k3sInterruptions,
  'k3s-offsite-etcd': offsiteScenario('etcd'),
  'k3s-offsite-sqlite': offsiteScenario('sqlite'),
  'k3s-secrets': {
    ...offsiteScenario('etcd'),
    lab: { nodes: 5, servers: 3, k3s: options.k3s },
    steps: secretSteps,
  },
  'k3s-earlier-secrets': {
    ...offsiteScenario('etcd'),
    lab: { nodes: 5, servers: 3, k3s: options.k3s },
    steps: earlierSecretSteps,
  },
  'k3s-objects': objectsScenario(true),
  'k3s-encrypted': { ...packaged, steps: secretsSteps },
  'k3s-traefik': { ...packaged, steps: traefikSteps },
}
