import { existsSync, mkdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { renderInventory as renderCluster } from '../../test/lab/inventory.js'
import { labDir } from '../../test/lab/paths.js'
import { readState } from '../../test/lab/state.js'
import { withDelay } from './delay.js'
import { type BenchHost, renderInventory } from './lib/inventory.js'
import { mixChanges, mixFolder, mixTasks, renderPlaybook } from './lib/mix-tasks.js'
import { checkRecap } from './lib/recap.js'
import { median } from './lib/statistics.js'
import { table } from './page.js'
import { measureTsplay, runProcess } from './process.js'
import type { TestBed } from './test-bed.js'

const rounds = 7

/** One of the two builds. Each has a cluster of its own, because two releases may configure a node differently. */
interface Build {
  readonly root: string
  readonly cluster: string
  readonly hosts: readonly BenchHost[]
}

interface Scenario {
  readonly name: string
  args(build: Build): readonly string[]
  /** Unmeasured setup before each run. */
  prepare?(): Promise<unknown>
  /** The time that proxies add to each round trip. */
  readonly delayMs?: number
  /** The expected recap, if the run prints one. */
  readonly recap?: readonly [hosts: number, changed: number]
}

interface Sample {
  readonly wall: number
  readonly cpu: number
}

/** Compares this build with that of a commit, in alternating runs. Returns a table of the medians. */
export async function compareWith(commit: string, bed: TestBed): Promise<string> {
  const roots = [resolve(import.meta.dirname, '../..'), await buildCommit(commit, join(bed.folder, 'commit'))]
  const builds: Build[] = []
  for (const [index, root] of roots.entries()) builds.push(await createCluster(root, index, bed))
  const rows: string[][] = []
  for (const scenario of scenarios(bed)) {
    const samples = builds.map((): Sample[] => [])
    for (let round = 0; round < rounds; round++)
      for (const [index, build] of builds.entries()) samples[index]!.push(await measure(scenario, build, bed))
    const cells = (kind: keyof Sample): string[] => {
      const [current, baseline] = samples.map((all) => median(all.map((sample) => sample[kind]))) as [
        number,
        number,
      ]
      return [current, baseline, current / baseline].map((value) => value.toFixed(2))
    }
    rows.push([scenario.name, ...cells('wall'), ...cells('cpu')])
  }
  const head = ['', 'now, s', `${commit}, s`, 'ratio', 'CPU now, s', `CPU ${commit}, s`, 'ratio']
  return `${table(head, rows)}\n\nMedians of ${rounds} runs. CPU is that of the controller.`
}

/** Builds a commit in a new directory, with the dependencies of its own lock file. A built checkout is used as it is. */
async function buildCommit(commit: string, root: string): Promise<string> {
  if (existsSync(join(commit, 'dist/runner/cli.cjs'))) return resolve(commit)
  mkdirSync(root)
  await runProcess(['git', 'archive', `--output=${root}.tar`, '--end-of-options', commit])
  await runProcess(['tar', '-xf', `${root}.tar`, '-C', root])
  await runProcess(['npm', 'ci', '--ignore-scripts'], { cwd: root })
  await runProcess(['npm', 'run', 'build'], { cwd: root })
  return root
}

/** Creates a cluster of three servers and two agents on the first or the second half of the hosts. */
async function createCluster(root: string, half: number, bed: TestBed): Promise<Build> {
  const state = readState(labDir())!
  const hosts = state.hosts
    .slice(5 * half, 5 * half + 5)
    .map((host, index) => ({ ...host, kind: index < 3 ? ('server' as const) : ('agent' as const) }))
  for (const { name } of hosts) await bed.fresh(name)
  const cluster = bed.write(`cluster-${half}.yaml`, renderCluster(labDir(), { ...state, hosts }))
  await runIn(root, ['-i', cluster, 'cluster.yaml'])
  return { root, cluster, hosts: bed.hosts.slice(5 * half, 5 * half + 5) }
}

function scenarios(bed: TestBed): Scenario[] {
  const tasks = mixTasks()
  const inventory = bed.write('inventory.yaml', renderInventory(bed.hosts, bed.access))
  const mix = ['-i', inventory, bed.write('mix.yaml', renderPlaybook(tasks))]
  const hosts = bed.hosts.length
  return [
    {
      name: '`cluster.yaml` without changes',
      args: ({ cluster }) => ['-i', cluster, 'cluster.yaml'],
      recap: [5, 0],
    },
    {
      name: 'the same with 50 ms of delay',
      args: ({ cluster }) => ['-i', cluster, 'cluster.yaml'],
      delayMs: 50,
      recap: [5, 0],
    },
    {
      name: '`cluster.yaml --syntax-check`',
      args: ({ cluster }) => ['-i', cluster, 'cluster.yaml', '--syntax-check'],
    },
    {
      name: 'the mix, first run',
      args: () => mix,
      prepare: () => Promise.all(bed.hosts.map(({ name }) => bed.onHost(name, `rm -rf ${mixFolder}`))),
      recap: [hosts, hosts * mixChanges(tasks)],
    },
    { name: 'the mix, second run', args: () => mix, recap: [hosts, 0] },
  ]
}

async function measure(
  { args, prepare, recap, delayMs }: Scenario,
  build: Build,
  bed: TestBed,
): Promise<Sample> {
  await prepare?.()
  const run = (more: readonly string[]) => runIn(build.root, [...args(build), ...more])
  const { stdout, seconds, usage } = await (delayMs ? withDelay(bed, build.hosts, delayMs, run) : run([]))
  if (recap) checkRecap(stdout, ...recap)
  return { wall: seconds, cpu: usage.cpuSeconds }
}

/** Runs the build in `root`. Forces a fresh SSH login, because some releases keep connections open by default. */
const runIn = (root: string, args: readonly string[]) =>
  measureTsplay([...args, '--output', 'plain'], { cwd: root, env: { TSPLAY_KEEP_CONNECTIONS: '0' } })
