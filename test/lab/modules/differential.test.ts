import { afterAll, expect, test } from 'vitest'
import { subjects } from '../../differential/modules/generate.js'
import { describe } from '../../differential/modules/report.js'
import { compareModules } from '../../differential/modules/twins.js'
import { hasAnsible } from '../../support/python.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'

afterAll(() => Promise.all(['server-1', 'agent-1'].map((host) => openLab(ourLabDir()).fresh(host))))

test.skipIf(!hasAnsible)('generated tasks leave twin hosts in the same state as Ansible', async () => {
  const seeds = Array.from({ length: 60 }, (_, index) => index + 1)
  // Installing git would take as long as all other cases.
  const modules = subjects.map(({ module }) => module).filter((module) => module !== 'git')
  const comparisons = []
  for await (const each of compareModules(openLab(ourLabDir()), seeds, { modules })) comparisons.push(each)
  expect(comparisons.filter(({ findings }) => findings.length > 0).map(describe)).toEqual([])
  expect(comparisons.filter(({ status }) => status === 'changed').length).toBeGreaterThan(20)
})
