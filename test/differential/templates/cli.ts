import { compareTemplates, differs } from './compare.js'

// npm run test:templates -- [COUNT] [FIRST_SEED]
const [count = 2000, first = Date.now() % 2 ** 30] = process.argv.slice(2).map(Number)
const comparisons = compareTemplates(count, first)
const different = comparisons.filter(differs)
for (const comparison of different) console.log(JSON.stringify(comparison))
const failing = comparisons.filter((each) => !differs(each) && each.ansible.error !== undefined)
console.log(
  `${count} templates from seed ${first}: ${different.length} differ, ${failing.length} fail in both`,
)
process.exitCode = different.length > 0 ? 1 : 0
