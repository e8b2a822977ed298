import { renderInventory } from '../../test/lab/inventory.js'
import { labDir } from '../../test/lab/paths.js'
import { readState } from '../../test/lab/state.js'
import type { Bench } from './bench.js'
import { withDelay } from './delay.js'
import { checkRecap } from './lib/recap.js'
import { formatAndCheck, median } from './lib/statistics.js'
import { table, writeFigure } from './page.js'
import { keepsConnections, type ProcessOptions, runTsplay, warmConnections } from './process.js'

const rounds = { near: 9, far: 3 }
/** The round-trip times of two simulated networks, in ms. Work that overlaps with waiting is hidden equally in both. */
const [farMs, fartherMs] = [200, 400]

const variants: readonly { readonly name: string; readonly options: ProcessOptions }[] = [
  { name: 'tsplay', options: {} },
  { name: 'tsplay --keep-connections', options: keepsConnections },
]

/** Measures a run of cluster.yaml that changes nothing, on three servers and two agents. */
export const secondRun: Bench = {
  name: 'second-run',
  async measure(bed) {
    const args = ['cluster.yaml', '--output', 'plain', '-i', bed.write('cluster.yaml', fiveHosts())]
    checkRecap((await runTsplay(args)).stdout, 5, 'any') // Creates the cluster if it does not exist.
    const near = await medians(args, rounds.near)
    const delayed = (ms: number) =>
      withDelay(bed, bed.hosts.slice(0, 5), ms, (more) => medians([...args, ...more], rounds.far))
    const far = await delayed(farMs)
    const farther = await delayed(fartherMs)
    writeFigure('second-run', `${near[0]!.toFixed(1)} s`)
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
    return `${table(head, rows)}\n\nMedians of ${rounds.near} runs; with a delay, of ${rounds.far}.`
  },
}

/** Returns the median seconds for each entry of `variants`, measured in alternation. */
async function medians(args: readonly string[], count: number): Promise<number[]> {
  await warmConnections(args)
  const times = variants.map((): number[] => [])
  for (let round = 0; round < count; round++)
    for (const [variantIndex, { name, options }] of variants.entries()) {
      const { seconds, stdout } = await runTsplay(args, options)
      checkRecap(stdout, 5, 0)
      times[variantIndex]!.push(seconds)
      console.log(`second-run, ${name}: ${seconds.toFixed(2)} s`)
    }
  return times.map(median)
}

/** Renders the lab inventory, limited to three servers and two agents. */
function fiveHosts(): string {
  const state = readState(labDir())!
  const firstHosts = (kind: string, count: number) =>
    state.hosts.filter((host) => host.kind === kind).slice(0, count)
  return renderInventory(labDir(), {
    ...state,
    hosts: [...firstHosts('server', 3), ...firstHosts('agent', 2)],
  })
}
