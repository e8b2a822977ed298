import { parseArgs } from 'node:util'
import type { Bench } from './bench.js'
import { buildCommit } from './builds.js'
import { commands } from './commands.js'
import { fleet } from './fleet/fleet.js'
import { mix } from './mix.js'
import { writeSection } from './page.js'
import { peerNames } from './peers.js'
import { scale } from './scale.js'
import { secondRun } from './second-run.js'
import { withTestBed } from './test-bed.js'

const benches: readonly Bench[] = [mix, commands, secondRun, scale, fleet]

/** Returns the wanted names in the order of `all`. @throws Error for an unknown name */
function select<T extends string>(what: string, all: readonly T[], wanted: readonly string[]): T[] {
  const unknown = wanted.filter((name) => !all.includes(name as T))
  if (unknown.length > 0) throw new Error(`no ${what} ${unknown.join(', ')}; there are ${all.join(', ')}`)
  return all.filter((name) => wanted.includes(name))
}

async function main(): Promise<void> {
  const text = { type: 'string' } as const
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { against: text, peers: text, runs: text },
  })
  const { against, peers, runs } = values
  if (runs !== undefined && !/^[1-9]\d*$/.test(runs)) throw new Error(`--runs takes a number, not ${runs}`)
  const names = select(
    'benchmark',
    benches.map(({ name }) => name),
    positionals,
  )
  const wanted = benches.filter(({ name, compares }) =>
    names.length > 0 ? names.includes(name) : against === undefined || compares,
  )
  const settings = {
    runs: runs === undefined ? undefined : Number(runs),
    peers: peers === undefined ? peerNames : select('peer', peerNames, peers.split(',').filter(Boolean)),
    baseline: against === undefined ? undefined : await buildCommit(against),
  }
  await withTestBed(async (bed) => {
    for (const { name, measure } of wanted) {
      const section = await measure(bed, settings)
      console.log(`\n## ${name}\n${section}\n`)
      writeSection(name, section)
    }
  })
}

try {
  await main()
} catch (error) {
  console.error(`bench: ${error instanceof Error ? error.message : String(error)}`)
  process.exitCode = 1
}
