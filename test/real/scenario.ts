import { type Lab, type LabSize, labDown, labUp, openLab } from '../lab/lab.js'

/** A lab, and the steps that run in it. Each step builds on the earlier ones. */
export interface Scenario {
  readonly lab: LabSize
  readonly steps: Readonly<Record<string, (lab: Lab) => Promise<void>>>
}

/** The command-line options that select steps and keep the lab. */
export const scenarioOptions = {
  steps: { type: 'string' },
  keep: { type: 'boolean' },
  continue: { type: 'boolean' },
} as const

export const scenarioUsage = `  --steps A,B         run only these steps
  --keep              leave the lab up
  --continue          use the lab that --keep has left`

interface Options {
  readonly steps?: string | undefined
  readonly keep?: boolean | undefined
  readonly continue?: boolean | undefined
}

const chosenSteps = ({ steps }: Scenario, options: Options): string[] =>
  options.steps?.split(',') ?? Object.keys(steps)

export const hasChosenSteps = (scenario: Scenario, options: Options): boolean =>
  chosenSteps(scenario, options).every((step) => Object.hasOwn(scenario.steps, step))

/** Runs the chosen steps in the lab `dir`, and prints the time of each. */
export async function runScenario(
  name: string,
  scenario: Scenario,
  dir: string,
  options: Options,
): Promise<void> {
  const cleanUp = async () => options.keep || labDown(dir)
  const stop = () => cleanUp().finally(() => process.exit(130))
  const timed = async (step: string, work: () => Promise<unknown>): Promise<void> => {
    const start = Date.now()
    await work()
    console.log(`ok ${name} ${step}, ${Math.round((Date.now() - start) / 1000)} s`)
  }
  Object.assign(process.env, { TSPLAY_JOURNAL: 'none', TSPLAY_KEEP_CONNECTIONS: '0' })
  process.once('SIGINT', stop).once('SIGTERM', stop)
  try {
    if (!options.continue) {
      await labDown(dir)
      await timed('boot', () => labUp(scenario.lab, console.error, dir))
    }
    for (const step of chosenSteps(scenario, options))
      await timed(step, () => scenario.steps[step]!(openLab(dir)))
  } finally {
    await cleanUp()
    process.off('SIGINT', stop).off('SIGTERM', stop)
  }
}
