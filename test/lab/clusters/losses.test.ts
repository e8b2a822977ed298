import { lossCases, pairCases } from '../../real/losses/table.js'
import { testLosses } from './losses.js'

// The slow tests have the whole table.
const names = [
  'agent-reinstalled',
  'agent-returned',
  'first-reinstalled',
  'first-replaced',
  'two-reinstalled',
  'pair-off-reinstalled',
]
const cases = { ...lossCases, ...pairCases }

testLosses(Object.fromEntries(names.map((name) => [name, cases[name]!])))
