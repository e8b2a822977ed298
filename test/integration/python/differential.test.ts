import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { compare } from '../../differential/compare.js'
import { exclusions } from '../../differential/exclusions.js'
import { generate } from '../../differential/generate.js'
import { compareKeyword } from '../../differential/keywords/compare.js'
import { cells, generate as generateKeyword } from '../../differential/keywords/generate.js'
import { subjects } from '../../differential/keywords/subjects.js'
import { exclusions as moduleExclusions } from '../../differential/modules/exclusions.js'
import { startAnsible } from '../../differential/programs.js'
import type { Project } from '../../differential/project.js'
import { compareTemplates, differs } from '../../differential/templates/compare.js'
import { isSlow } from '../../slow.js'
import { hasAnsible } from '../../support/python.js'

const read = (path: string): string => readFileSync(join(import.meta.dirname, '../../..', path), 'utf8')
const cases: Record<string, Project> = parse(read('test/differential/cases.yaml'))

describe.skipIf(!hasAnsible)('tsplay agrees with ansible-core', () => {
  const ansibleRunner = startAnsible()
  afterAll(() => ansibleRunner.close())

  it.each(Object.entries(cases))('%s', async (_, project) => {
    const { expected, actual } = await compare(project, ansibleRunner.run)
    expect(expected.lines.join('\n'), expected.messages).toContain('recap')
    expect(actual.lines, actual.messages).toEqual(expected.lines)
  })

  const seedsWithExclusions = [5, 13, 22]
  it.each(
    Array.from({ length: isSlow ? 26 : 7 }, (_, index) => index + 2).filter(
      (seed) => !seedsWithExclusions.includes(seed),
    ),
  )('on the generated project with seed %i', async (seed) => {
    const { expected, actual, verdict } = await compare(generate(seed), ansibleRunner.run)
    expect(actual.lines, verdict).toEqual(expected.lines)
  })

  it.each(Array.from({ length: isSlow ? 12 : 4 }, (_, index) => 23 * index + 1))(
    'on the keyword with seed %i',
    async (seed) => {
      const one = generateKeyword(seed)
      expect((await compareKeyword(one, ansibleRunner.run)).verdict, JSON.stringify(one)).not.toBe(
        'different',
      )
    },
  )

  it('on 500 generated templates, dates and regular expressions', () => {
    const comparisons = compareTemplates(500, 1)
    expect(comparisons.filter(differs)).toEqual([])
    expect(comparisons.filter(({ ansible }) => ansible.error === undefined).length).toBeGreaterThan(375)
  })
})

it('the matrix has values for each keyword', () => {
  expect(cells.filter(({ keyword }) => !subjects[keyword])).toEqual([])
})

it.each(Object.keys({ ...exclusions, ...moduleExclusions }))('the difference "%s" is documented', (name) => {
  expect(read('docs/ansible-differences.md') + read('docs/contributing/corner-cases.md')).toContain(
    `\n| ${name} |`,
  )
})
