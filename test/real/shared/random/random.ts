import assert from 'node:assert/strict'
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { isKubeadm } from '../../driver/cluster.js'
import { serversOf } from '../advice.js'
import { anyLine, kinds } from './commands.js'
import { swapBack } from './faults.js'
import { isSettled, type Model, newModel, type Subject, type World } from './model.js'
import { checkData, writeData } from './observe.js'

export interface Settings {
  /** The seed of the first sequence. Each further sequence has the next number, and a new cluster. */
  readonly seed: number
  readonly steps: number
  /** How many shorter sequences to try after a failure. Each needs a new cluster. */
  readonly shrinks: number
  /** Commands to run in place of random ones, separated by commas. */
  readonly replay?: string | undefined
  readonly log: (line: string) => void
}

/** Returns the settings of TSPLAY_RANDOM_SEED, _STEPS, _SHRINKS and _REPLAY. */
export function settingsOf(defaults: Partial<Settings> = {}, env = process.env): Settings {
  return {
    seed: Number(env.TSPLAY_RANDOM_SEED ?? defaults.seed ?? 1),
    steps: Number(env.TSPLAY_RANDOM_STEPS ?? defaults.steps ?? 50),
    shrinks: Number(env.TSPLAY_RANDOM_SHRINKS ?? defaults.shrinks ?? 0),
    replay: env.TSPLAY_RANDOM_REPLAY,
    log: defaults.log ?? console.log,
  }
}

const maxCommands = 200

/** Runs sequences, each on a new cluster. */
function runner(subject: Subject, log: Settings['log']) {
  const { cluster } = subject
  const world: World = { ...subject, servers: serversOf(cluster), vars: structuredClone(cluster.vars) }
  const inventory = readFileSync(cluster.inventory, 'utf8')
  let isUsed = false
  let lines: string[] = []

  const commandOf = (line: string, maxSteps = Infinity): fc.AsyncCommand<Model, World> => {
    const [name, ...words] = line.split(' ')
    const kind = kinds[name!] ?? assert.fail(`no such command: ${line}`)
    return {
      toString: () => line,
      check: (model) => model.steps < maxSteps && (kind.isAllowed?.(model, ...words) ?? true),
      async run(model) {
        const start = Date.now()
        lines.push(line)
        appendFileSync(join(cluster.dir, 'playbooks.log'), `\n## ${line}\n`)
        const outcome = (await kind.run(model, world, ...words)) as { code?: number | null } | undefined
        if (kind.isNoStep) return log(`     ${line}`)
        await checkData(model, world)
        const exit = outcome?.code === undefined ? '' : ` → ${outcome.code ?? 'killed'}`
        log(
          `${String(++model.steps).padStart(4)} ${line}${exit}, ${Math.round((Date.now() - start) / 1000)} s`,
        )
      },
    }
  }

  /** Ends with a repair and an apply. Returns the number of steps. */
  async function run(commands: Iterable<fc.AsyncCommand<Model, World>>): Promise<number> {
    if (isUsed) {
      writeFileSync(cluster.inventory, inventory)
      rmSync(join(cluster.dir, 'backups'), { recursive: true, force: true })
      await subject.recreate()
    }
    isUsed = true
    lines = []
    const model = newModel(world.servers, isKubeadm(cluster))
    const runAll = (all: typeof commands) => fc.asyncModelRun(() => ({ model, real: world }), all)
    try {
      await writeData(model, world)
      await runAll(commands)
      await runAll(['correct', 'repair'].map((line) => commandOf(line)))
      if (!isSettled(model)) await runAll([commandOf('apply')])
      await subject.checkHealth?.()
      return model.steps
    } catch (cause) {
      const message = `${(cause as Error).message}\nTo run it again: TSPLAY_RANDOM_REPLAY='${lines.join(', ')}'`
      log(message)
      throw new Error(message, { cause })
    } finally {
      await swapBack(model, world)
    }
  }
  return { commandOf, run, linesRun: () => lines, servers: world.servers }
}

/** Runs given commands, separated by commas, and returns those that have run. The model may not allow some. */
export async function replay(
  subject: Subject,
  lines: string,
  log: Settings['log'] = () => {},
): Promise<string[]> {
  const { commandOf, run, linesRun } = runner(subject, log)
  await run(lines.split(',').map((line) => commandOf(line.trim())))
  return linesRun()
}

/** Runs random sequences of edits, operations and faults, and compares the cluster with a model after each step. */
export async function randomOperations(subject: Subject, settings = settingsOf()): Promise<void> {
  const { steps, shrinks, log } = settings
  if (settings.replay) return void (await replay(subject, settings.replay, log))
  const { commandOf, run, servers } = runner(subject, log)
  for (let [seed, done] = [settings.seed, 0]; done < steps; seed++) {
    const command = anyLine(servers).map((line) => commandOf(line, steps - done))
    let [runs, count] = [0, 0]
    log(`seed ${seed}`)
    const property = fc.property(fc.commands([command], { maxCommands, size: 'max' }), async (commands) => {
      if (runs++ <= shrinks) count = await run(commands)
    })
    await fc.assert(property, { seed, numRuns: 1, plugins: [fc.unbiased()] }).catch((error: Error) => {
      const { message } = (error.cause ?? error) as Error
      throw new Error(`seed ${seed}, after ${done} steps of earlier seeds: ${message}`)
    })
    done += count
    log(`${done} steps have passed`)
  }
}
