import { parseArgs } from 'node:util'
import { openLab } from '../../lab/lab.js'
import { describe } from './report.js'
import { compareModules } from './twins.js'

// npm run test:modules -- [--module NAME]... [--workers] [COUNT] [FIRST_SEED]
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { module: { type: 'string', multiple: true }, workers: { type: 'boolean' } },
})
const [count = 400, first = Date.now() % 2 ** 30] = positionals.map(Number)
process.env.TSPLAY_ANSIBLE_PLAYBOOK = 'none'
process.env.TSPLAY_JOURNAL = 'none'

const seeds = Array.from({ length: count }, (_, index) => first + index)
const counts = new Map<string, number>()
for await (const comparison of compareModules(openLab(), seeds, {
  modules: values.module,
  hasWorkers: values.workers,
})) {
  const { findings, exclusions, status } = comparison
  if (findings.length > 0) console.log(describe(comparison))
  const verdicts =
    exclusions.length > 0
      ? ['excluded', ...exclusions.map((name) => `excluded: ${name}`)]
      : ['same', `same: ${status}`]
  for (const verdict of findings.length > 0 ? ['different'] : verdicts)
    counts.set(verdict, (counts.get(verdict) ?? 0) + 1)
}
console.log(`${count} seeds from ${first}`)
for (const verdict of [...counts.keys()].sort())
  console.log(`${String(counts.get(verdict)).padStart(6)}  ${verdict}`)
process.exitCode = counts.has('different') ? 1 : 0
