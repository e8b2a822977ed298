/** The rule that holds wherever a command is interrupted. */
import assert from 'node:assert/strict'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterStatus } from '../../../roles/lib/status/status.js'
import { eventually } from '../driver/eventually.js'
import type { LossyCluster } from '../losses/cluster.js'
import { follow } from '../shared/advice.js'
import { describe, playbook, tsplay } from '../shared/random/tsplay.js'
import type { Command, Prepared } from './commands.js'
import { differences, readState, type State, type Values } from './state.js'

/** What the user does next: the first command of `status`, the same command, or that with other arguments. */
export const recoveries = ['advice', 'repeat', 'other'] as const
export type Recovery = (typeof recoveries)[number]

/** A command, and the states before and after a run that is not interrupted. */
export interface Trial {
  readonly cluster: LossyCluster
  readonly command: Command
  readonly prepared: Prepared
  readonly start: State
  readonly end: State
}

export const observe = async (cluster: LossyCluster, { effect }: Prepared): Promise<State> =>
  readState(cluster, (await effect?.()) ?? {})

/** Nodes report their state at intervals. */
const patienceOf = ({ isReal }: LossyCluster): number => (isReal ? 120_000 : 12_000)

const isEqual = (actual: Values, expected: Values): boolean => differences(actual, expected).length === 0

async function strictStatus(cluster: LossyCluster): Promise<ClusterStatus> {
  const file = join(cluster.dir, 'status.json')
  rmSync(file, { force: true })
  const words = playbook('status', 'strict=true', `status_file=${file}`)
  const outcome = await tsplay({ cluster }, words)
  const status: ClusterStatus = JSON.parse(readFileSync(file, 'utf8'))
  assert.equal(outcome.code, status.problems.length > 0 ? 2 : 0, describe(words, outcome))
  return status
}

const summaries = ({ diagnoses, problems }: ClusterStatus): string =>
  diagnoses.map(({ summary }) => summary).join('; ') || problems.join('; ') || 'no problems'

export async function expectFinished(cluster: LossyCluster, when: string): Promise<void> {
  const text = summaries(await strictStatus(cluster))
  assert.doesNotMatch(text, /unfinished/, `${when}, status says "${text}"`)
}

/** Waits until the cluster has one of these states, and returns that. */
function reaches({ cluster, prepared }: Trial, states: readonly State[], when: string): Promise<State> {
  return eventually(async () => {
    const { matters } = await observe(cluster, prepared)
    const texts = states.map((state) => differences(matters, state.matters).join('\n'))
    return (
      states.find((state) => isEqual(matters, state.matters)) ??
      assert.fail(`${when}, the cluster differs:\n${texts.join('\nor\n')}`)
    )
  }, patienceOf(cluster))
}

/** Asserts that nothing is left of an interruption. */
async function expectEnd(trial: Trial, when: string): Promise<void> {
  const { cluster, prepared, end } = trial
  await reaches(trial, [end], when)
  const left = differences((await observe(cluster, prepared)).details, end.details)
  assert.equal(left.join('\n'), '', `${when}, files or records differ:\n${left.join('\n')}`)
}

async function repeat(trial: Trial): Promise<void> {
  const outcome = await tsplay(trial, trial.prepared.words)
  assert.equal(outcome.code, 0, `the repeated command has failed: ${describe(trial.prepared.words, outcome)}`)
  await expectEnd(trial, 'after the repeated command')
}

async function followAdvice(trial: Trial, status: ClusterStatus): Promise<void> {
  // The record of a restore does not name its backup.
  if (status.diagnoses[0]?.cause === 'restore') return repeat(trial)
  const step = status.diagnoses.flatMap(({ steps }) => steps).find(({ command }) => command !== null)
  await follow(trial.cluster, [step ?? assert.fail(`status has no command for: ${summaries(status)}`)])
  const when = `after \`${step!.command!.replace(/ -i \S+/, '')}\` for "${summaries(status)}"`
  const state = await reaches(trial, [trial.end, trial.start], when)
  await expectFinished(trial.cluster, when)
  await (state === trial.end ? expectEnd(trial, when) : repeat(trial))
}

/** The command with other arguments must end in their state, or refuse. */
async function runOther(trial: Trial, { words, effect }: NonNullable<Prepared['other']>): Promise<void> {
  const outcome = await tsplay(trial, words)
  if (outcome.code !== 0)
    return assert.ok(!outcome.hasChanged, `the other command has failed: ${describe(words, outcome)}`)
  const own = Object.entries(effect ?? {}).map(([name, value]) => [`effect ${name}`, value])
  const matters = { ...trial.start.matters, ...Object.fromEntries(own) }
  await reaches(trial, [{ matters, details: {} }], 'after the other command')
  await expectFinished(trial.cluster, 'after the other command')
}

/** Checks the rule after an interruption, and leaves the cluster as the finished command does. Returns what `status` has said. */
export async function checkRule(trial: Trial, recovery: Recovery): Promise<string> {
  const { cluster, command, prepared, start, end } = trial
  const status = await strictStatus(cluster)
  const isNamed = status.diagnoses.some(({ summary }) => command.named.test(summary))
  if (!isNamed) await reaches(trial, [start, end], `status says "${summaries(status)}", but`)
  if (recovery === 'advice' && isNamed) await followAdvice(trial, status)
  else {
    if (recovery === 'other' && prepared.other) await runOther(trial, prepared.other)
    await repeat(trial)
  }
  return summaries(status)
}
