import { parseArgs } from 'node:util'
import { expect, it } from 'vitest'
import { testArguments } from '../../arguments.js'
import { openLab } from '../../lab/lab.js'
import { describe } from './report.js'
import { compareModules } from './twins.js'

// npm run test:compare -- modules [--module NAME]... [--workers] [COUNT] [FIRST_SEED]
const { values, positionals } = parseArgs({
  args: testArguments,
  allowPositionals: true,
  options: { module: { type: 'string', multiple: true }, workers: { type: 'boolean' } },
})
const [count = 400, first = Date.now() % 2 ** 30] = positionals.map(Number)

it(`${count} tasks from seed ${first} leave twin hosts in the same state as Ansible`, async () => {
  const seeds = Array.from({ length: count }, (_, index) => first + index)
  const counts: Record<string, number> = {}
  const settings = { modules: values.module, hasWorkers: values.workers }
  for await (const comparison of compareModules(openLab(), seeds, settings)) {
    const { findings, exclusions, status, isAhead } = comparison
    if (findings.length > 0) console.log(describe(comparison))
    const verdicts =
      exclusions.length > 0
        ? ['excluded', ...exclusions.map((name) => `excluded: ${name}`)]
        : isAhead
          ? ['tsplay warns']
          : ['same', `same: ${status}`]
    for (const verdict of findings.length > 0 ? ['different'] : verdicts)
      counts[verdict] = (counts[verdict] ?? 0) + 1
  }
  console.table(Object.fromEntries(Object.entries(counts).sort()))
  expect(counts).not.toHaveProperty('different')
})
