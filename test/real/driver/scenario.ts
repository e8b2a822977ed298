import { afterAll, beforeAll, describe, it } from 'vitest'
import { type Lab, type LabSize, labDown, labUp, openLab } from '../../lab/lab.js'
import { realLabDir } from '../registry.js'
import { options } from './options.js'

/** A lab, and the steps that run in it. Each step builds on the earlier ones. */
export interface Scenario<Fixture = Lab> {
  readonly lab: LabSize
  /** Runs once on the new hosts, and not with `--continue`. */
  prepare?(lab: Lab): unknown
  open(lab: Lab): Fixture | Promise<Fixture>
  close?(): void
  readonly steps: Readonly<Record<string, (fixture: Fixture) => Promise<void>>>
  /** The steps that run without `--steps`. Default: all. */
  readonly order?: readonly string[]
  afterStep?(fixture: Fixture, step: string): Promise<void>
}

/** Declares a test for each step. The first failure skips the rest. */
export function describeScenario<Fixture>(name: string, scenario: Scenario<Fixture>): void {
  const dir = realLabDir()
  describe(name, () => {
    let fixture: Fixture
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
      const run = scenario.steps[step]
      if (!run)
        throw new Error(`there is no step '${step}'; choose from ${Object.keys(scenario.steps).join(', ')}`)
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
