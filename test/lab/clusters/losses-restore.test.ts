import { lossCases } from '../../real/losses/table.js'
import { refusesSecondCluster } from '../../real/losses/without-server.js'
import { testLosses } from './losses.js'

const cases = Object.entries(lossCases).filter(([name]) => /^(two|all)-/.test(name))

testLosses({ ...Object.fromEntries(cases), refusesSecondCluster })
