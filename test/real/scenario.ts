import { parseArgs } from 'node:util'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { type Lab, type LabSize, labDown, labUp, openLab } from '../lab/lab.js'
import { labDir } from '../lab/paths.js'
import { type scenarioProjects, testArguments } from '../projects.js'

/** A lab, and the steps that run in it. Each step builds on the earlier ones. */
export interface Scenario<Fixture = Lab> {
  readonly lab: LabSize
  /** Names the option that it needs, if that is not given. */
  readonly lacks?: string | false
  /** Runs once on the new hosts, and not with `--continue`. */
  prepare?(lab: Lab): unknown
  open(lab: Lab): Fixture | Promise<Fixture>
  close?(): void
  readonly steps: Readonly<Record<string, (fixture: Fixture) => Promise<void>>>
  /** The steps that run without `--steps`. Default: all. */
  readonly order?: readonly string[]
  afterStep?(fixture: Fixture, step: string): Promise<void>
}

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const

const { values, positionals: chosenScenarios } = parseArgs({
  args: testArguments,
  allowPositionals: true,
  options: {
    steps: text,
    keep: flag,
    continue: flag,
    k3s: { ...text, default: process.env.TSPLAY_LAB_K3S ?? '' },
    token: flag,
    tsplay: text,
    earlier: text,
    plans: flag,
    flannel: text,
    kvm: flag,
    'cri-dockerd': { ...text, default: process.env.TSPLAY_LAB_CRI_DOCKERD ?? '' },
  },
})

/** The options of all scenarios. test/lab/README.md describes them. */
export const options = values

export const lacksK3s = options.k3s === '' && '--k3s FOLDER'

function lookUp<T>(kind: string, all: Readonly<Record<string, T>>, name: string): T {
  if (Object.hasOwn(all, name)) return all[name]!
  throw new Error(`there is no ${kind} '${name}'; choose from ${Object.keys(all).join(', ')}`)
}

/** Declares a test for each step of the chosen scenarios. The first failure skips the rest of its scenario. */
export function describeScenarios<Fixtures extends Record<string, unknown>>(
  project: keyof typeof scenarioProjects,
  scenarios: { readonly [Name in keyof Fixtures]: Scenario<Fixtures[Name]> },
  defaults: readonly string[] = Object.keys(scenarios),
): void {
  const dir = `${labDir()}-${project}`
  for (const name of chosenScenarios.length > 0 ? chosenScenarios : defaults) {
    const scenario = lookUp('scenario', scenarios as Record<string, Scenario<unknown>>, name)
    if (scenario.lacks) throw new Error(`the scenario ${name} needs ${scenario.lacks}`)
    describe(name, () => {
      let fixture: unknown
      let hasFailed = false
      beforeAll(async () => {
        if (!options.continue) {
          await labDown(dir)
          const lab = await labUp(scenario.lab, console.error, dir)
          await scenario.prepare?.(lab)
        }
        fixture = await scenario.open(openLab(dir))
      })
      afterAll(async () => {
        scenario.close?.()
        if (!options.keep) await labDown(dir)
      })
      for (const step of options.steps?.split(',') ?? scenario.order ?? Object.keys(scenario.steps)) {
        const run = lookUp('step', scenario.steps, step)
        it(step, async ({ skip }) => {
          skip(hasFailed, 'an earlier step has failed')
          hasFailed = true
          await run(fixture)
          await scenario.afterStep?.(fixture, step)
          hasFailed = false
        })
      }
    })
  }
}
