import { lossCases } from '../../real/losses/table.js'
import { withoutEachServer } from '../../real/losses/without-server.js'
import { testLosses } from './losses.js'

const cases = Object.entries(lossCases).filter(([name]) => /^(agent|first|other)-/.test(name))

testLosses({ ...Object.fromEntries(cases), withoutEachServer })
