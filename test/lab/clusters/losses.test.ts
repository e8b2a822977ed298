import { lossCases } from '../../real/losses/table.js'
import { testLosses } from './losses.js'

// The slow tests have the whole table.
const names = ['agent-reinstalled', 'first-replaced', 'two-reinstalled']

testLosses(Object.fromEntries(names.map((name) => [name, lossCases[name]!])))
