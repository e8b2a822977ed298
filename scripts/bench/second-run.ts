import type { Bench } from './bench.js'
import { workingTree } from './builds.js'
import { createCluster } from './cluster.js'
import { withDelay } from './delay.js'
import { checkRecap } from './lib/recap.js'
import { formatAndCheck, median } from './lib/statistics.js'
import { table } from './page.js'
import { keepsConnections, type ProcessOptions, runTsplay, warmConnections } from './process.js'

/** The round-trip times of two simulated networks, in ms. Work that overlaps with waiting is hidden equally in both. */
const [farMs, fartherMs] = [200, 400]

const variants: readonly { readonly name: string; readonly options: ProcessOptions }[] = [
  { name: 'tsplay', options: {} },
  { name: 'tsplay --keep-connections', options: keepsConnections },
]

/** Measures a run of cluster.yaml that changes nothing, on three servers and two agents. */
export const secondRun: Bench = {
  name: 'second-run',
  async measure(bed, { runs = 3 }) {
    const { inventory, hosts } = await createCluster(bed, workingTree, 0)
    const args = ['cluster.yaml', '-i', inventory, '--output', 'plain']
    const near = await medians(args, runs)
    const delayed = (ms: number) => withDelay(bed, hosts, ms, (more) => medians([...args, ...more], runs))
    const far = await delayed(farMs)
    const farther = await delayed(fartherMs)
    const rows = variants.map(({ name }, index) => [
      name,
      near[index]!.toFixed(2),
      far[index]!.toFixed(2),
      farther[index]!.toFixed(2),
      formatAndCheck(
        `${name}, round trips`,
        ((farther[index]! - far[index]!) * 1000) / (fartherMs - farMs),
        '≤',
        15,
        0,
      ),
    ])
    const head = ['', 'no delay, s', `${farMs} ms, s`, `${fartherMs} ms, s`, 'round trips in a row']
    return `${table(head, rows)}\n\nMedians of ${runs} runs.`
  },
}

/** Returns the median seconds for each entry of `variants`, measured in alternation. */
async function medians(args: readonly string[], count: number): Promise<number[]> {
  const times = variants.map((): number[] => [])
  for (let round = 0; round < count; round++)
    for (const [variantIndex, { name, options }] of variants.entries()) {
      // A run of the other variant closes the kept connections.
      if (options === keepsConnections) await warmConnections(args)
      const { seconds, stdout } = await runTsplay(args, options)
      checkRecap(stdout, 5, 0)
      times[variantIndex]!.push(seconds)
      console.log(`second-run, ${name}: ${seconds.toFixed(2)} s`)
    }
  return times.map(median)
}
