import { basename, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { expect, it } from 'vitest'
import * as current from '../../../runner/index.js'
import { testArguments } from '../../arguments.js'
import { toYaml } from '../project.js'
import { observe, type Release, verdictOf } from './compare.js'
import { generateOwn } from './generate.js'

// npm run test:compare -- releases [--count N] [--seed FIRST] [--show] CHECKOUT...   (oldest first)
const { values, positionals: checkouts } = parseArgs({
  args: testArguments,
  allowPositionals: true,
  options: {
    count: { type: 'string', default: '300' },
    seed: { type: 'string', default: '1' },
    show: { type: 'boolean' },
  },
})
if (checkouts.length === 0)
  throw new Error('name the directories of earlier releases, each after `npm run build`')

const releases = await Promise.all(
  checkouts.map(async (checkout) => ({
    name: basename(checkout),
    api: (await import(resolve(checkout, 'dist/runner/index.js'))) as Release,
    counts: {} as Record<string, number>,
  })),
)

it(`${values.count} playbooks from seed ${values.seed} do not differ silently from earlier releases`, async () => {
  for (let seed = Number(values.seed); seed < Number(values.seed) + Number(values.count); seed++) {
    const project = generateOwn(seed)
    const now = await observe(project, current)
    let isRestored = false
    for (const { name, api, counts } of releases) {
      const before = await observe(project, api)
      const found = verdictOf(before, now)
      // If releases disagree with each other, the oldest has the meaning that the playbook was written for.
      const verdict: string =
        isRestored && found.toLowerCase().includes('different') ? 'as in an older release' : found
      isRestored ||= found.startsWith('same')
      counts[verdict] = (counts[verdict] ?? 0) + 1
      if (verdict !== 'SILENTLY DIFFERENT') continue
      const at = before.effects.findIndex((line, index) => line !== now.effects[index])
      console.log(
        `seed ${seed}\n  ${name}: ${JSON.stringify(before.effects[at])}\n  now: ${JSON.stringify(now.effects[at])}`,
      )
      if (values.show) console.log(toYaml(project))
    }
  }
  console.table(Object.fromEntries(releases.map(({ name, counts }) => [name, counts])))
  expect(releases.filter(({ counts }) => 'SILENTLY DIFFERENT' in counts).map(({ name }) => name)).toEqual([])
})
