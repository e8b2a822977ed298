import assert from 'node:assert/strict'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import type { LossyCluster } from '../losses/cluster.js'
import { describe, tsplay } from '../shared/random/tsplay.js'
import { agents, type Command, type CommandName, commands, type Prepared } from './commands.js'
import { checkRule, expectFinished, observe, type Recovery, recoveries } from './rule.js'

const signals = ['SIGKILL', 'SIGINT'] as const

/** An interruption. Its text is `AFTER SIGNAL RECOVERY`, such as `4 SIGKILL advice`. */
interface Point {
  /** The number of changing tasks before it. */
  readonly after: number
  readonly signal: (typeof signals)[number]
  readonly recovery: Recovery
}

export interface Settings {
  readonly seed: number
  /** The number of interruptions of each command. */
  readonly sample: number
  /** The interruptions to run in place of the sample, separated by commas. */
  readonly replay?: string | undefined
  readonly log: (line: string) => void
}

/** Returns the settings of TSPLAY_INTERRUPT_SEED, _SAMPLE and _REPLAY. */
export const settingsOf = (defaults: Partial<Settings> = {}, env = process.env): Settings => ({
  seed: Number(env.TSPLAY_INTERRUPT_SEED ?? defaults.seed ?? 1),
  sample: Number(env.TSPLAY_INTERRUPT_SAMPLE ?? defaults.sample ?? Infinity),
  replay: env.TSPLAY_INTERRUPT_REPLAY ?? defaults.replay,
  log: defaults.log ?? ((line) => void process.stderr.write(`${line}\n`)),
})

async function pointsOf(
  tasks: number,
  { other }: Prepared,
  { seed, sample, replay }: Settings,
): Promise<Point[]> {
  if (replay)
    return replay.split(',').map((text) => {
      const [after, signal, recovery] = text.trim().split(' ')
      return { after: Number(after), signal, recovery } as Point
    })
  const possible = recoveries.filter((recovery) => recovery !== 'other' || other)
  // The two signals after a task get different recoveries.
  const all = Array.from({ length: tasks }, (_, task) =>
    signals.map((signal, at) => ({
      after: task + 1,
      signal,
      recovery: possible[(seed + task + at) % possible.length]!,
    })),
  ).flat()
  const length = Math.min(sample, all.length)
  const [points] = await fc.sample(fc.shuffledSubarray(all, { minLength: length, maxLength: length }), {
    seed,
    numRuns: 1,
  })
  return points!
}

/** Runs a command, and returns the names of its changing tasks, up to the interruption. */
async function run(cluster: LossyCluster, { words }: Prepared, point?: Point): Promise<string[]> {
  const tasks: { id: number; name: string }[] = []
  const outcome = await tsplay({ cluster }, words, (_, kill, task) => {
    if (tasks.at(-1)?.id !== task.id && tasks.push(task) === point?.after) kill(point.signal)
  })
  assert.ok(outcome.code === 0 || tasks.length === point?.after, describe(words, outcome))
  return tasks.map(({ name }) => name)
}

/**
 * Counts the changing tasks of a command, interrupts it after them, and checks the rule. It goes on with a new cluster
 * after a failure, and fails at the end.
 * @param isCreated whether the cluster exists already. It may have more servers than the command needs
 */
export async function interrupt(
  cluster: LossyCluster,
  name: CommandName,
  settings: Settings,
  isCreated = false,
): Promise<void> {
  const command: Command = commands[name]
  const servers = isCreated ? cluster.servers : ['server-1', 'server-2', 'server-3'].slice(0, command.servers)
  const create = () => (command.isFirst ? cluster.describe(servers, agents) : cluster.create(servers, agents))
  if (!isCreated) await create()
  const first = await command.prepare(cluster)
  const start = await observe(cluster, first)
  const tasks = await run(cluster, first)
  // The status comes first, because a server refuses some requests for seconds after its start.
  await expectFinished(cluster, 'without an interruption')
  const end = await observe(cluster, first)
  assert.notDeepEqual(end.matters, start.matters, 'the test does not see the effect of the command')
  const points = await pointsOf(tasks.length, first, settings)
  settings.log(`${name}: ${points.length} of ${tasks.length * signals.length} interruptions`)
  const failures: string[] = []
  let isBroken = false
  for (const point of points) {
    const title = `${name} ${point.after} ${point.signal} ${point.recovery}`
    if (isBroken) await create()
    appendFileSync(join(cluster.dir, 'playbooks.log'), `\n## ${title}\n`)
    const prepared = await command.prepare(cluster)
    const task = (await run(cluster, prepared, point)).at(-1)
    const [result] = await Promise.allSettled([
      checkRule({ cluster, command, prepared, start, end }, point.recovery),
    ])
    isBroken = result.status === 'rejected'
    const text = `${title} (${task}): ${result.status === 'rejected' ? `FAILED: ${result.reason.message}` : result.value}`
    settings.log(text)
    if (isBroken) failures.push(text)
  }
  assert.equal(failures.length, 0, failures.join('\n\n'))
}
