import { expect, it } from 'vitest'
import { testArguments } from '../../arguments.js'
import { compareTemplates, differs } from './compare.js'

// npm run test:compare -- templates [COUNT] [FIRST_SEED]
const [count = 2000, first = Date.now() % 2 ** 30] = testArguments.map(Number)

it(`${count} templates from seed ${first} have the results of Ansible`, () => {
  const comparisons = compareTemplates(count, first)
  const failing = comparisons.filter((each) => !differs(each) && each.ansible.error !== undefined)
  console.log(`${failing.length} fail in both`)
  expect(comparisons.filter(differs)).toEqual([])
})
