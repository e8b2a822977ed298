import { afterAll, expect, test } from 'vitest'
import { fixedCases } from '../../differential/modules/fixed.js'
import { subjects } from '../../differential/modules/generate.js'
import { describe } from '../../differential/modules/report.js'
import { compareModules } from '../../differential/modules/twins.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { hasAnsible } from '../../support/python.js'

afterAll(() => Promise.all(['server-1', 'agent-1'].map((host) => openLab(ourLabDir()).fresh(host))))

test.skipIf(!hasAnsible)('generated tasks leave twin hosts in the same state as Ansible', async () => {
  const seeds = Array.from({ length: 60 }, (_, index) => index + 1)
  // Installing git would take as long as all other cases.
  const modules = subjects.map(({ module }) => module).filter((module) => module !== 'git')
  const comparisons = []
  for await (const each of compareModules(openLab(ourLabDir()), seeds, { modules, fixed: fixedCases }))
    comparisons.push(each)
  expect(comparisons.filter(({ findings }) => findings.length > 0).map(describe)).toEqual([])
  const fixed = comparisons.filter(({ one }) => fixedCases.includes(one))
  expect(fixed.map(({ status }) => status)).toEqual(fixedCases.map(() => 'changed'))
  expect(
    fixed
      .flatMap(({ exclusions }) => exclusions)
      .filter((name) => !/^check mode|as it is$|`directory_mode`$/.test(name)),
  ).toEqual([])
  expect(comparisons.length).toBeGreaterThan(fixed.length + 4)
})
