import { resolve } from 'node:path'
import { parseK3s } from '../lab/k3s-releases.js'
import { type Lab, stateOf } from '../lab/lab.js'
import { isolateNetwork } from '../lab/network.js'
import { createCanaries } from './canaries.js'
import { buildIn, Cluster } from './cluster.js'
import { installRustTools } from './defaults/rust-tools.js'
import { k3sLosses } from './losses/scenario.js'
import { secretsSteps } from './objects/packaged.js'
import { objectsScenario } from './objects/scenario.js'
import { traefikSteps } from './objects/traefik.js'
import { offsiteScenario } from './offsite/scenario.js'
import { describeScenarios, options, type Scenario } from './scenario.js'
import { installDatabase, installSqlite, removeNameServers } from './services.js'
import { createByEarlier } from './shared/earlier.js'
import { checkAfter, steps } from './steps.js'
import { type TopologyName, topologies } from './topologies.js'
import { tutorialScenario } from './tutorial.js'

const [old, next] = options.k3s ? parseK3s(options.k3s).versions : []
const build = buildIn(resolve(options.tsplay ?? resolve(import.meta.dirname, '../..')))

function scenarioOf(name: TopologyName): Scenario<Cluster> {
  const clusterIn = (lab: Lab) => new Cluster(lab, name, build, [old!, next!])
  let stop: (() => void) | undefined
  return {
    lab: { nodes: name === 'split' ? 6 : 5, servers: 3, k3s: options.k3s },
    lacks: !next && '--k3s FOLDER, with two releases',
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
      await clusterIn(lab).configure(options.token ? { token: 'the-token-of-the-inventory' } : {})
    },
    async open(lab) {
      const cluster = clusterIn(lab)
      stop = await cluster.serve()
      return cluster
    },
    close: () => stop?.(),
    steps: {
      ...steps,
      async earlierCreate(cluster) {
        await createByEarlier(cluster, options.earlier)
        await createCanaries(cluster)
      },
    },
    order: topologies[name].steps,
    afterStep: checkAfter,
  }
}

const names = Object.keys(topologies) as TopologyName[]
describeScenarios('real', {
  ...Object.fromEntries(names.map((name) => [name, scenarioOf(name)])),
  tutorial: tutorialScenario(build.program),
  losses: k3sLosses,
  'offsite-etcd': offsiteScenario('etcd'),
  'offsite-sqlite': offsiteScenario('sqlite'),
  objects: objectsScenario(true),
  encrypted: { ...objectsScenario(true), steps: secretsSteps, afterStep: async () => undefined },
  traefik: { ...objectsScenario(true), steps: traefikSteps, afterStep: async () => undefined },
})
