import { runAnsible } from './ansible.js'
import type { Bench, Settings } from './bench.js'
import { bundleScript } from './bundle.js'
import { renderInventory } from './lib/inventory.js'
import { mixChanges, mixFolder, mixTasks, renderPlaybook } from './lib/mix-tasks.js'
import { checkRecap } from './lib/recap.js'
import { median } from './lib/statistics.js'
import { printComparison, table, writeFigure } from './page.js'
import { installPeers, type PeerName, peerTitle } from './peers.js'
import { type Finished, keepsConnections, runProcess, runTsplay, warmConnections } from './process.js'
import { checkResults, renderDeploy, renderPyinfraInventory, runPyinfra } from './pyinfra.js'
import type { TestBed } from './test-bed.js'

interface Contender {
  readonly name: string
  /** Set for another tool. */
  readonly peer?: PeerName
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

const runNames = ['first', 'second'] as const
/** Returns the median time of a contender. */
type Seconds = (name: string, run: keyof Times) => number

const [defaultRun, plainRun] = ['tsplay', 'tsplay --output plain']
/** Ansible takes minutes, and differs from the others by far more than its variation. */
const ansibleRounds = 1

/** Measures a first and second run of the task mix on ten hosts: tsplay, pyinfra, Ansible, Mitogen and a bare ssh2 loop. */
export const mix: Bench = {
  name: 'mix',
  compares: true,
  async measure(bed, settings) {
    const { peers, baseline } = settings
    if (peers.length > 0) await installPeers()
    // The mix expects running services, and the lab starts this one on demand.
    await Promise.all(bed.hosts.map(({ name }) => bed.onHost(name, 'systemctl start systemd-logind')))
    const contenders = (await contendersOn(bed, settings)).filter(({ peer }) => !peer || peers.includes(peer))
    const times = new Map(contenders.map(({ name }) => [name, { first: [], second: [] } as Times]))
    const rounds = Math.max(...contenders.map(({ rounds }) => rounds))
    // Alternate between the contenders, so that temporary load affects all equally.
    for (let round = 0; round < rounds; round++)
      for (const contender of contenders)
        if (round < contender.rounds) await timeContender(bed, contender, times.get(contender.name)!)
    const seconds: Seconds = (name, run) => median(times.get(name)![run])
    const compare = (own: string, other: string): void =>
      printComparison(
        other,
        runNames.map((run) => [`the mix, ${own}, ${run} run, s`, seconds(own, run), seconds(other, run)]),
      )
    compare(defaultRun, plainRun)
    if (peers.includes('pyinfra')) compare(defaultRun, peerTitle('pyinfra'))
    if (baseline) compare(defaultRun, baseline.name)
    return describe(
      contenders.filter(({ name }) => name !== baseline?.name),
      seconds,
    )
  },
}

async function contendersOn(bed: TestBed, { runs: rounds = 7, baseline }: Settings): Promise<Contender[]> {
  const tasks = mixTasks()
  const inventory = bed.write('inventory.yaml', renderInventory(bed.hosts, bed.access))
  const playbook = bed.write('mix.yaml', renderPlaybook(tasks))
  const bareInput = bed.write('bare.json', JSON.stringify({ hosts: bed.hosts, access: bed.access, tasks }))
  const bare = await bundleScript('bare-loop')
  const args = ['-i', inventory, playbook]
  const pyinfraHosts = bed.write('hosts.py', renderPyinfraInventory(bed.hosts, bed.access))
  const deploy = bed.write('mix.py', renderDeploy(tasks))
  return [
    { name: defaultRun, rounds, run: () => runTsplay(args) },
    { name: plainRun, rounds, run: () => runTsplay([...args, '--output', 'plain']) },
    ...(baseline
      ? [{ name: baseline.name, rounds, run: () => runTsplay(args, { cwd: baseline.root }) }]
      : []),
    {
      name: 'tsplay --keep-connections',
      rounds,
      prepare: () => warmConnections(['adhoc', 'all', '-i', inventory, '-m', 'ping']),
      run: () => runTsplay(args, keepsConnections),
    },
    {
      name: 'bare ssh2 loop',
      rounds,
      run: () => runProcess(['node', bare, bareInput], { hasTerminal: true }),
    },
    {
      name: peerTitle('pyinfra'),
      peer: 'pyinfra',
      rounds,
      run: () => runPyinfra(pyinfraHosts, deploy, bed.hosts.length),
      check: ({ stdout }, changed) => checkResults(stdout, tasks, bed.hosts.length, changed),
    },
    {
      name: `Ansible with ${peerTitle('mitogen')}`,
      peer: 'mitogen',
      rounds: ansibleRounds,
      run: () => runAnsible(args, { forks: 50, mitogen: true }),
    },
    {
      name: peerTitle('ansible-core'),
      peer: 'ansible-core',
      rounds: ansibleRounds,
      run: () => runAnsible(args, { forks: 50 }),
    },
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

function describe(contenders: readonly Contender[], seconds: Seconds): string {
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
  const peers = [defaultRun, ...contenders.flatMap(({ name, peer }) => (peer ? [name] : []))]
  const headline = runNames.map((run) => [
    `${run} run`,
    ...peers.map((name) => `${seconds(name, run).toFixed(1)} s`),
  ])
  writeFigure('mix', `\n${table(['', ...peers], headline)}\n`)
  return table(['', 'first run (35 changes), s', '÷ tsplay', 'second run, s', '÷ tsplay', 'runs'], rows)
}
