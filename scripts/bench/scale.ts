import type { Bench } from './bench.js'
import { type MixTask, mixFolder, renderPlaybook } from './lib/mix-tasks.js'
import { checkRecap } from './lib/recap.js'
import { formatAndCheck, type Point, slope } from './lib/statistics.js'
import { withManyHosts } from './many-hosts.js'
import { table } from './page.js'
import { measureTsplay, runTsplay } from './process.js'

const mostHosts = Number(process.env.TSPLAY_BENCH_HOSTS) || 1000
const counts = [Math.ceil(mostHosts / 10), mostHosts]

interface Measurement {
  readonly hosts: number
  readonly seconds: number
  readonly cpuSeconds: number
  readonly residentKiB: number
}

/** Runs 20 tasks on 100 and 1,000 hosts. Measures the controller's cost per host, and whether it grows with the host count. */
export const scale: Bench = {
  name: 'scale',
  measure: (bed) =>
    withManyHosts(bed, async (inventoryOf) => {
      const playbook = bed.write('scale.yaml', renderPlaybook(scaleTasks()))
      // All addresses are one machine, so apply the changes first. The measured runs then all do the same work.
      await runTsplay(['-i', inventoryOf(1), playbook, '--output', 'plain'])
      const measured: Measurement[] = []
      for (const hosts of counts) {
        const args = ['-i', inventoryOf(hosts), playbook]
        const { seconds, stdout, usage } = await measureTsplay(args, { timeoutMs: 1_800_000 })
        checkRecap(stdout, hosts, 0)
        measured.push({ hosts, seconds, ...usage })
        console.log(`${hosts} hosts: ${seconds.toFixed(2)} s`)
      }
      return describe(measured)
    }),
}

function scaleTasks(): MixTask[] {
  const five = ['1', '2', '3', '4', '5']
  return [
    ...five.map((n) => ({ kind: 'file' as const, path: `${mixFolder}/scale-${n}` })),
    ...five.map((n) => ({
      kind: 'copy' as const,
      path: `${mixFolder}/scale-file-${n}`,
      content: `file ${n}\n`,
    })),
    ...five.map((n) => ({
      kind: 'lineinfile' as const,
      path: `${mixFolder}/scale-lines`,
      line: `line ${n}`,
    })),
    ...five.map(() => ({ kind: 'command' as const, cmd: 'true' })),
  ]
}

function describe(measured: readonly Measurement[]): string {
  const perHost = (one: Measurement): number => (one.cpuSeconds / one.hosts) * 1000
  const rows = measured.map((one) => [
    `${one.hosts}`,
    one.seconds.toFixed(2),
    one.cpuSeconds.toFixed(2),
    perHost(one).toFixed(1),
    (one.residentKiB / 1024).toFixed(0),
  ])
  const points = measured.map(({ hosts, residentKiB }): Point => [hosts, residentKiB])
  const [first, last] = [measured[0]!, measured.at(-1)!]
  const head = ['hosts', 'wall, s', 'controller CPU, s', 'CPU a host, ms', 'controller memory, MiB']
  const memory = formatAndCheck('memory for each further host, KiB', slope(points), '≤', 250, 0)
  return `${table(head, rows)}

Memory for each further host: ${memory} KiB. CPU a host among ${last.hosts} ÷ among ${first.hosts}: ${(perHost(last) / perHost(first)).toFixed(2)}.`
}
