import { parseArgs } from 'node:util'
import { afterAll, expect, it } from 'vitest'
import { testArguments } from '../arguments.js'
import { compare } from './compare.js'
import { generate } from './generate.js'
import { startAnsible } from './programs.js'
import { type Project, toYaml } from './project.js'
import { shrink } from './shrink.js'

// npm run test:compare -- projects [--shrink] [--workers] [COUNT] [FIRST_SEED]
const { values, positionals } = parseArgs({
  args: testArguments,
  allowPositionals: true,
  options: { shrink: { type: 'boolean' }, workers: { type: 'boolean' } },
})
const [count = 300, first = Date.now() % 2 ** 30] = positionals.map(Number)
const ansibleRunner = startAnsible(values.workers)
afterAll(() => ansibleRunner.close())

/** Whether the results differ and both programs still accept the project. Shrinking must not make it invalid. */
async function differs(project: Project): Promise<boolean> {
  const { verdict, expected, actual } = await compare(project, ansibleRunner.run)
  return (
    verdict === 'different' && [expected, actual].every(({ exitCode }) => exitCode === 0 || exitCode === 2)
  )
}

async function show(seed: number): Promise<void> {
  const project = values.shrink ? await shrink(generate(seed), differs) : generate(seed)
  const { expected, actual } = await compare(project, ansibleRunner.run)
  const at = expected.lines.findIndex((line, index) => line !== actual.lines[index])
  console.log(`seed ${seed}\n  Ansible: ${expected.lines[at]}\n  tsplay:  ${actual.lines[at]}`)
  if (values.shrink) console.log(toYaml(project))
}

it(`${count} projects from seed ${first} have the results of Ansible`, async () => {
  const counts: Record<string, number> = {}
  for (let seed = first; seed < first + count; seed++) {
    const { verdict } = await compare(generate(seed), ansibleRunner.run)
    counts[verdict] = (counts[verdict] ?? 0) + 1
    if (verdict === 'different') await show(seed)
  }
  console.table(counts)
  expect(counts).not.toHaveProperty('different')
})
