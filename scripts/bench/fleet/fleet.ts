import type { Bench } from '../bench.js'
import { checkRecap } from '../lib/recap.js'
import { table } from '../page.js'
import { measureTsplay, type Usage } from '../process.js'
import { withLightCluster } from './light-cluster.js'

/** The size of the cluster that gives the fixed cost of a run. */
const fewHosts = 4
const manyHosts = Number(process.env.TSPLAY_BENCH_HOSTS) || 500
const playbooks = ['cluster.yaml', 'status.yaml']
const timeoutMs = 3_600_000

/** Measures the controller's CPU time and memory for playbooks that change nothing. */
export const fleet: Bench = {
  name: 'fleet',
  measure: (bed) =>
    withLightCluster(bed, async (resize) => {
      const small = await usagesOf(await resize(fewHosts), fewHosts)
      const large = await usagesOf(await resize(manyHosts), manyHosts)
      const rows = playbooks.map((playbook, at) => {
        const perHost = (kind: keyof Usage): number =>
          (large[at]![kind] - small[at]![kind]) / (manyHosts - fewHosts)
        return [
          `\`${playbook}\``,
          large[at]!.cpuSeconds.toFixed(1),
          (perHost('cpuSeconds') * 1000).toFixed(0),
          (large[at]!.residentKiB / 1024).toFixed(0),
          (perHost('residentKiB') / 1024).toFixed(2),
        ]
      })
      return table(
        [`${manyHosts} hosts`, 'CPU, s', 'a further host, ms', 'memory, MiB', 'a further host, MiB'],
        rows,
      )
    }),
}

async function usagesOf(inventory: readonly string[], hosts: number): Promise<Usage[]> {
  const usages: Usage[] = []
  for (const playbook of playbooks) {
    const args = [...inventory, playbook, '--output', 'plain']
    const { stdout, usage, seconds } = await measureTsplay(args, { timeoutMs })
    checkRecap(stdout, hosts, 0)
    console.log(`${playbook}, ${hosts} hosts: ${seconds.toFixed(1)} s`)
    usages.push(usage)
  }
  return usages
}
