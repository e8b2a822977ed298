import type { Bench } from './bench.js'
import { renderInventory } from './lib/inventory.js'
import { mixTasks, renderTemplated } from './lib/mix-tasks.js'
import { formatAndCheck, median } from './lib/statistics.js'
import { type Contender, type Times, timeContender } from './mix.js'
import { table } from './page.js'
import { runTsplay } from './process.js'

const rounds = 7

/** Measures the task mix on ten hosts, written once in Jinja and once in JavaScript. */
export const languages: Bench = {
  name: 'languages',
  run: {
    on: 'lab',
    async measure(bed) {
      const inventory = bed.write('inventory.yaml', renderInventory(bed.hosts, bed.access))
      const contenders = (['jinja', 'javascript'] as const).map((language): Contender => {
        const playbook = bed.write(`${language}.yaml`, renderTemplated(mixTasks(), language))
        const run = () => runTsplay(['-i', inventory, playbook, '--output', 'plain'])
        return { name: language === 'jinja' ? 'Jinja' : 'JavaScript and EJS', rounds, run }
      })
      const times = contenders.map((): Times => ({ first: [], second: [] }))
      // Alternate between the languages, so that temporary load affects both equally.
      for (let round = 0; round < rounds; round++)
        for (const [index, contender] of contenders.entries())
          await timeContender(bed, contender, times[index]!)
      const rows = contenders.map(({ name }, index) => [
        name,
        median(times[index]!.first).toFixed(2),
        median(times[index]!.second).toFixed(2),
      ])
      const [jinja, javascript] = times.map(({ second }) => median(second))
      const ratio = formatAndCheck('Jinja ÷ JavaScript, second run', jinja! / javascript!, '≤', 1.1)
      return `${table(['', 'first run, s', 'second run, s'], rows)}\n\nMedians of ${rounds}. Jinja ÷ JavaScript, second run: ${ratio}.`
    },
  },
}
