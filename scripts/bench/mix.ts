import { runAnsible } from './ansible.js'
import type { Bench } from './bench.js'
import { bundleScript } from './bundle.js'
import { renderInventory } from './lib/inventory.js'
import { mixChanges, mixFolder, mixTasks, renderPlaybook } from './lib/mix-tasks.js'
import { checkRecap } from './lib/recap.js'
import { median } from './lib/statistics.js'
import { table, writeFigure } from './page.js'
import { installPeers, peerTitle } from './peers.js'
import { type Finished, keepsConnections, runProcess, runTsplay, warmConnections } from './process.js'
import { checkResults, renderDeploy, renderPyinfraInventory, runPyinfra } from './pyinfra.js'
import type { TestBed } from './test-bed.js'

interface Contender {
  readonly name: string
  /** The number of rounds, each with a first and a second run. */
  readonly rounds: number
  /** Unmeasured setup before each first run. */
  prepare?(): Promise<unknown>
  run(): Promise<Finished>
  /** Replaces `checkRecap` for a program that prints no recap. @throws Error if the number of changes is wrong */
  check?(finished: Finished, changed: number): void
}

/** The duration of each run, in seconds. */
interface Times {
  readonly first: number[]
  readonly second: number[]
}

const [withKeeper, defaultRun, bareLoop] = ['tsplay --keep-connections', 'tsplay', 'bare ssh2 loop']
/** tsplay and the bare loop need more rounds, because they differ by less than the variation between runs. */
const preciseRounds = 11
const pyinfraRounds = 7
/** Ansible takes minutes, and differs from the others by far more than its variation. */
const ansibleRounds = 1
const ansible = peerTitle('ansible-core')

/** Measures a first and second run of the task mix on ten hosts: tsplay, pyinfra, Ansible, Mitogen and a bare ssh2 loop. */
export const mix: Bench = {
  name: 'mix',
  async measure(bed) {
    await installPeers()
    const contenders = await contendersOn(bed)
    const times = new Map(contenders.map(({ name }) => [name, { first: [], second: [] } as Times]))
    const rounds = Math.max(...contenders.map(({ rounds }) => rounds))
    // Alternate between the contenders, so that temporary load affects all equally.
    for (let round = 0; round < rounds; round++)
      for (const contender of contenders)
        if (round < contender.rounds) await timeContender(bed, contender, times.get(contender.name)!)
    return describe(contenders, times)
  },
}

async function contendersOn(bed: TestBed): Promise<Contender[]> {
  const tasks = mixTasks()
  const inventory = bed.write('inventory.yaml', renderInventory(bed.hosts, bed.access))
  const playbook = bed.write('mix.yaml', renderPlaybook(tasks))
  const bareInput = bed.write('bare.json', JSON.stringify({ hosts: bed.hosts, access: bed.access, tasks }))
  const bare = await bundleScript('bare-loop')
  const args = ['-i', inventory, playbook]
  const pyinfraHosts = bed.write('hosts.py', renderPyinfraInventory(bed.hosts, bed.access))
  const deploy = bed.write('mix.py', renderDeploy(tasks))
  return [
    { name: defaultRun, rounds: preciseRounds, run: () => runTsplay([...args, '--output', 'plain']) },
    {
      name: withKeeper,
      rounds: preciseRounds,
      prepare: () => warmConnections(['adhoc', 'all', '-i', inventory, '-m', 'ping']),
      run: () => runTsplay([...args, '--output', 'plain'], keepsConnections),
    },
    { name: bareLoop, rounds: preciseRounds, run: () => runProcess(['node', bare, bareInput]) },
    {
      name: peerTitle('pyinfra'),
      rounds: pyinfraRounds,
      run: () => runPyinfra(pyinfraHosts, deploy, bed.hosts.length),
      check: ({ stderr }, changed) => checkResults(stderr, tasks, bed.hosts.length, changed),
    },
    {
      name: `Ansible with ${peerTitle('mitogen')}`,
      rounds: ansibleRounds,
      run: () => runAnsible(args, { forks: 50, mitogen: true }),
    },
    { name: ansible, rounds: ansibleRounds, run: () => runAnsible(args, { forks: 50 }) },
  ]
}

/** Cleans the hosts, then times the first and the second run of one contender. */
async function timeContender(bed: TestBed, contender: Contender, times: Times): Promise<void> {
  await Promise.all(bed.hosts.map(({ name }) => bed.onHost(name, `rm -rf ${mixFolder}`)))
  await contender.prepare?.()
  const changes = mixChanges(mixTasks()) * bed.hosts.length
  const measured = [
    [times.first, changes],
    [times.second, 0],
  ] as const
  for (const [list, changed] of measured) {
    const finished = await contender.run()
    if (contender.check) contender.check(finished, changed)
    else checkRecap(finished.stdout, bed.hosts.length, changed)
    list.push(finished.seconds)
  }
  const show = measured.map(([list]) => `${list.at(-1)!.toFixed(2)} s`)
  console.log(`${contender.name}: first run ${show[0]}, second run ${show[1]}`)
}

function describe(contenders: readonly Contender[], times: ReadonlyMap<string, Times>): string {
  const seconds = (name: string, run: keyof Times): number => median(times.get(name)![run])
  const cells = (name: string, run: keyof Times): string[] => [
    seconds(name, run).toFixed(2),
    (seconds(name, run) / seconds(defaultRun, run)).toFixed(2),
  ]
  const rows = contenders.map(({ name, rounds }) => [
    name,
    ...cells(name, 'first'),
    ...cells(name, 'second'),
    `${rounds}`,
  ])
  const peers = contenders.map(({ name }) => name).filter((name) => name !== withKeeper && name !== bareLoop)
  const headline = (['first', 'second'] as const).map((run) => [
    `${run} run`,
    ...peers.map((name) => `${seconds(name, run).toFixed(1)} s`),
  ])
  writeFigure('mix', `\n${table(['', ...peers], headline)}\n`)
  return table(['', 'first run (35 changes), s', '÷ tsplay', 'second run, s', '÷ tsplay', 'runs'], rows)
}
