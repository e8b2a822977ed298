import { parseArgs } from 'node:util'
import { compareWith } from './against.js'
import type { Bench } from './bench.js'
import { fleet } from './fleet/fleet.js'
import { mix } from './mix.js'
import { writeSection } from './page.js'
import { scale } from './scale.js'
import { secondRun } from './second-run.js'
import { withTestBed } from './test-bed.js'

const benches: readonly Bench[] = [mix, secondRun, scale, fleet]

/** Returns the named benchmarks, or all if no name is given. @throws Error for an unknown name */
function selectBenches(names: readonly string[]): readonly Bench[] {
  const unknown = names.filter((name) => !benches.some((bench) => bench.name === name))
  const all = benches.map(({ name }) => name).join(', ')
  if (unknown.length > 0) throw new Error(`no benchmark ${unknown.join(', ')}; there are ${all}`)
  return names.length === 0 ? benches : benches.filter(({ name }) => names.includes(name))
}

function report(name: string, section: string): void {
  console.log(`\n## ${name}\n${section}\n`)
  writeSection(name, section)
}

async function main(names: readonly string[]): Promise<void> {
  const wanted = selectBenches(names)
  await withTestBed(async (bed) => {
    for (const { name, measure } of wanted) report(name, await measure(bed))
  })
}

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { against: { type: 'string' } },
  })
  const { against } = values
  if (against === undefined) await main(positionals)
  else if (positionals.length > 0) throw new Error('--against takes no names of benchmarks')
  else console.log(await withTestBed((bed) => compareWith(against, bed)))
} catch (error) {
  console.error(`bench: ${error instanceof Error ? error.message : String(error)}`)
  process.exitCode = 1
}
