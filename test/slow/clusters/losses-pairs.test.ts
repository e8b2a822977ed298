import { testLosses } from '../../lab/clusters/losses.js'
import { pairCases } from '../../real/losses/table.js'

testLosses(pairCases)
