import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { parseK3s } from '../lab/k3s-releases.js'
import { labDown, labUp, openLab, stateOf } from '../lab/lab.js'
import { isolateNetwork } from '../lab/network.js'
import { labDir } from '../lab/paths.js'
import { buildIn, Cluster } from './cluster.js'
import { installDatabase, removeNameServers } from './services.js'
import { runStep, stepNames } from './steps.js'
import { type TopologyName, topologies } from './topologies.js'

const usage = `Usage: npm run test:real -- --k3s FOLDER [OPTION]... [TOPOLOGY]...

  TOPOLOGY        ${Object.keys(topologies).join(', ')}; default: all
  --k3s FOLDER    two or more releases of k3s; default: $TSPLAY_LAB_K3S
  --steps A,B     ${stepNames.join(', ')}
  --token         set token in the inventory
  --keep          leave the cluster up; steps without create continue with it
  --tsplay DIR    test another built checkout`

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    k3s: { type: 'string', default: process.env.TSPLAY_LAB_K3S ?? '' },
    steps: { type: 'string' },
    token: { type: 'boolean' },
    keep: { type: 'boolean' },
    tsplay: { type: 'string', default: resolve(import.meta.dirname, '../..') },
  },
})
const chosen = values.steps?.split(',')
const [old, next] = values.k3s ? parseK3s(values.k3s).versions : []
if (
  !old ||
  !next ||
  positionals.some((name) => !(name in topologies)) ||
  chosen?.some((name) => !stepNames.includes(name))
) {
  console.error(usage)
  process.exit(1)
}
const releases = [old, next] as const
const dir = `${labDir()}-real`
const open = (name: TopologyName) =>
  new Cluster(openLab(dir), name, buildIn(resolve(values.tsplay)), releases)
const cleanUp = async () => values.keep || labDown(dir)

async function prepare(name: TopologyName): Promise<void> {
  await labDown(dir)
  const lab = await labUp(
    { nodes: name === 'split' ? 6 : 5, servers: 3, k3s: values.k3s },
    console.error,
    dir,
  )
  if (topologies[name].datastore === 'external') await installDatabase(lab)
  await isolateNetwork(dir, stateOf(dir))
  removeNameServers(
    lab,
    lab.hosts.map((host) => host.name),
  )
  await open(name).configure(values.token ? { token: 'the-token-of-the-inventory' } : {})
}

/** Runs the steps of a topology and prints a row for each. Stops at the first failure, because steps depend on earlier ones. */
async function test(name: TopologyName): Promise<void> {
  const steps: readonly string[] = chosen ?? topologies[name].steps
  if (steps.includes('create') || steps.includes('applyCreate')) await prepare(name)
  const cluster = open(name)
  const stop = await cluster.serve()
  for (const step of steps) {
    const start = Date.now()
    const error = await runStep(cluster, step).catch((cause: Error) => cause)
    console.log(
      `| ${name} | ${step} | ${error ? 'FAILED' : 'ok'} | ${Math.round((Date.now() - start) / 1000)} |`,
    )
    if (!error) continue
    console.error(`${error.message}\nThe output of all playbooks is in ${cluster.dir}/playbooks.log`)
    process.exitCode = 1
    break
  }
  stop()
}

Object.assign(process.env, { TSPLAY_JOURNAL: 'none', TSPLAY_KEEP_CONNECTIONS: '0' })
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => cleanUp().finally(() => process.exit(130)))
console.log(`k3s ${old}, upgraded to ${next}\n\n| topology | step | result | seconds |\n|---|---|---|---|`)
for (const name of positionals.length > 0 ? positionals : Object.keys(topologies))
  await test(name as TopologyName).finally(cleanUp)
