import { testLosses } from '../../lab/clusters/losses.js'
import { lossCases } from '../../real/losses/table.js'
import { refusesSecondCluster } from '../../real/losses/without-server.js'

const cases = Object.entries(lossCases).filter(([name]) => /^(two|all)-/.test(name))

testLosses({ ...Object.fromEntries(cases), refusesSecondCluster })
