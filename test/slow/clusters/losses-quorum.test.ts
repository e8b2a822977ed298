import { testLosses } from '../../lab/clusters/losses.js'
import { lossCases } from '../../real/losses/table.js'
import { withoutEachServer } from '../../real/losses/without-server.js'

const cases = Object.entries(lossCases).filter(([name]) => /^(agent|first|other)-/.test(name))

testLosses({ ...Object.fromEntries(cases), withoutEachServer })
