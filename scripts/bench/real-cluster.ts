import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { parse, stringify } from 'yaml'
import { type Lab, labDown, labUp, stateOf } from '../../test/lab/lab.js'
import { isolateNetwork } from '../../test/lab/network.js'
import { labDir } from '../../test/lab/paths.js'
import { waitFor } from '../../test/lab/run.js'
import { removeNameServers } from '../../test/real/services.js'
import { runAnsible } from './ansible.js'
import { median } from './lib/statistics.js'
import { runProcess } from './process.js'
import { benchPackages } from './test-bed.js'

const usage = `Usage: npm run bench:cluster -- --k3s FOLDER [--rounds N] CHECKOUT...

Measures the time from fresh hosts until three servers and two agents are Ready, with the real k3s. The checkouts take turns.
A checkout is a built tsplay, or k3s-ansible. That needs ansible-playbook with its collections on PATH, and k3s-install.sh in the
folder of the oldest release.`

const { values, positionals: checkouts } = parseArgs({
  allowPositionals: true,
  options: { k3s: { type: 'string', default: '' }, rounds: { type: 'string', default: '3' } },
})
if (!values.k3s || checkouts.length === 0 || !(Number(values.rounds) >= 1)) {
  console.error(usage)
  process.exit(1)
}
const dir = `${labDir()}-real`
const isAnsible = (checkout: string): boolean => existsSync(join(checkout, 'playbooks/site.yml'))

/** Recreates the lab, with the same inventory for every checkout. */
async function freshLab(): Promise<Lab> {
  await labDown(dir)
  const lab = await labUp({ nodes: 5, servers: 3, k3s: values.k3s }, console.error, dir)
  await isolateNetwork(dir, stateOf(dir))
  removeNameServers(
    lab,
    lab.hosts.map(({ name }) => name),
  )
  const inventory = parse(readFileSync(lab.inventoryPath, 'utf8'))
  Object.assign(inventory.k3s_cluster.vars, {
    token: 'the-token-of-the-benchmark',
    api_endpoint: lab.hosts.find(({ name }) => name === 'server-1')!.address,
    kubeconfig: join(dir, 'kubeconfig'),
    extra_server_args: '--disable=traefik,servicelb,metrics-server,local-storage',
  })
  writeFileSync(lab.inventoryPath, stringify(inventory))
  return lab
}

function install(checkout: string, lab: Lab): Promise<unknown> {
  const inventory = ['-i', lab.inventoryPath]
  if (!isAnsible(checkout)) {
    const argv = [
      process.execPath,
      join(checkout, 'dist/runner/cli.cjs'),
      ...inventory,
      join(checkout, 'playbooks/cluster.yaml'),
    ]
    return runProcess(argv, {
      // Roles in the current directory would override those of the checkout.
      cwd: checkout,
      hasTerminal: true,
      env: { TSPLAY_JOURNAL: 'none', TSPLAY_KEEP_CONNECTIONS: '0' },
      timeoutMs: 900_000,
    })
  }
  // Without a local install script, k3s-ansible would try to download it.
  if (!existsSync(join(dir, 'k3s', lab.releases[0]!, 'k3s-install.sh'))) throw new Error(usage)
  const env = { ANSIBLE_ROLES_PATH: join(checkout, 'roles') }
  return runAnsible([...inventory, join(checkout, 'playbooks/site.yml')], {
    forks: 5,
    program: 'ansible-playbook',
    env,
    timeoutMs: 900_000,
  })
}

/** Returns the seconds until the playbook has finished and all nodes are Ready. */
async function measure(checkout: string): Promise<number> {
  const lab = await freshLab()
  const start = performance.now()
  await install(resolve(checkout), lab)
  const areReady = async () =>
    (await lab.exec('server-1', 'sudo k3s kubectl get nodes')).stdout.match(/ Ready /g)?.length === 5
  if (!(await waitFor(areReady, 300_000, 1000))) throw new Error(`${checkout}: not all nodes became Ready`)
  return Math.round((performance.now() - start) / 1000)
}

process.env.TSPLAY_LAB_PACKAGES ??= benchPackages
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => labDown(dir).finally(() => process.exit(130)))
const results = checkouts.map((checkout) => ({ checkout, times: [] as number[] }))
for (let round = 1; round <= Number(values.rounds); round++)
  for (const { checkout, times } of results) {
    times.push(await measure(checkout).finally(() => labDown(dir)))
    console.error(`round ${round}: ${checkout}: ${times.at(-1)} s`)
  }
console.log('| checkout | seconds | median | the first, divided by this |\n|---|---|---|---|')
for (const { checkout, times } of results)
  console.log(
    `| ${checkout} | ${times.join(', ')} | ${median(times)} | ${(median(results[0]!.times) / median(times)).toFixed(2)} |`,
  )
