import { afterAll, expect, it } from 'vitest'
import { testArguments } from '../../arguments.js'
import { startAnsible } from '../programs.js'
import { compareKeyword } from './compare.js'
import { cells, generate } from './generate.js'

// npm run test:compare -- keywords [COUNT] [FIRST_SEED]
const [count = 3 * cells.length, first = Date.now() % 2 ** 30] = testArguments.map(Number)
const ansibleRunner = startAnsible()
afterAll(() => ansibleRunner.close())

it(`${count} keywords from seed ${first} do not differ silently from Ansible`, async () => {
  const counts: Record<string, number> = {}
  for (let seed = first; seed < first + count; seed++) {
    const one = generate(seed)
    const { verdict, expected, actual } = await compareKeyword(one, ansibleRunner.run)
    counts[verdict] = (counts[verdict] ?? 0) + 1
    if (verdict !== 'different') continue
    const at = expected.lines.findIndex((line, index) => line !== actual.lines[index])
    console.log(
      `seed ${seed} ${JSON.stringify(one)}\n  Ansible: ${expected.lines[at]}\n  tsplay:  ${actual.lines[at]}`,
    )
  }
  console.table(counts)
  expect(counts).not.toHaveProperty('different')
})
