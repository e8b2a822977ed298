import type { Bench } from '../bench.js'
import { type Build, workingTree } from '../builds.js'
import { checkRecap } from '../lib/recap.js'
import { median } from '../lib/statistics.js'
import { printComparison, table } from '../page.js'
import { measureTsplay } from '../process.js'
import type { TestBed } from '../test-bed.js'
import { withLightCluster } from './light-cluster.js'

/** The size of the cluster that gives the fixed cost of a run. */
const fewHosts = 4
const manyHosts = Number(process.env.TSPLAY_BENCH_HOSTS) || 500
const playbooks = ['cluster.yaml', 'status.yaml']
const timeoutMs = 3_600_000

const columns = [
  ['CPU, s', 1],
  ['a further host, ms', 0],
  ['memory, MiB', 0],
  ['a further host, MiB', 2],
] as const

/** The figures of one round: a row for each playbook, with a value for each of `columns`. */
type Round = readonly (readonly number[])[]

/** Measures the controller's CPU time and memory for playbooks that change nothing. */
export const fleet: Bench = {
  name: 'fleet',
  compares: true,
  async measure(bed, { runs = 3, baseline }) {
    const own: Round[] = []
    const other: Round[] = []
    for (let round = 0; round < runs; round++) {
      own.push(await measureRound(bed, workingTree, playbooks))
      if (baseline) other.push(await measureRound(bed, baseline, playbooks.slice(0, 1)))
    }
    const figure = (rounds: readonly Round[], row: number, column: number): number =>
      median(rounds.map((round) => round[row]![column]!))
    if (baseline)
      printComparison(
        baseline.name,
        columns.map(([title], at) => [
          `\`${playbooks[0]}\` on ${manyHosts} hosts, ${title}`,
          figure(own, 0, at),
          figure(other, 0, at),
        ]),
      )
    const rows = playbooks.map((playbook, row) => [
      `\`${playbook}\``,
      ...columns.map(([, digits], at) => figure(own, row, at).toFixed(digits)),
    ])
    const head = [`${manyHosts} hosts`, ...columns.map(([title]) => title)]
    return `${table(head, rows)}\n\n${runs === 1 ? 'One run' : `Medians of ${runs} runs`}.`
  },
}

function measureRound(bed: TestBed, build: Build, names: readonly string[]): Promise<Round> {
  return withLightCluster(bed, build, async (resize) => {
    const usagesOf = async (hosts: number) => {
      const inventory = await resize(hosts)
      const usages: { seconds: number; mebibytes: number }[] = []
      for (const playbook of names) {
        const args = [...inventory, playbook, '--output', 'plain']
        const { stdout, usage, seconds } = await measureTsplay(args, { timeoutMs, cwd: build.root })
        checkRecap(stdout, hosts, 0)
        console.log(`${playbook}, ${build.name}, ${hosts} hosts: ${seconds.toFixed(1)} s`)
        usages.push({ seconds: usage.cpuSeconds, mebibytes: usage.residentKiB / 1024 })
      }
      return usages
    }
    const small = await usagesOf(fewHosts)
    const further = manyHosts - fewHosts
    return (await usagesOf(manyHosts)).map(({ seconds, mebibytes }, at) => [
      seconds,
      ((seconds - small[at]!.seconds) * 1000) / further,
      mebibytes,
      (mebibytes - small[at]!.mebibytes) / further,
    ])
  })
}
