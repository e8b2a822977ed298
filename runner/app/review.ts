import { Interrupted } from '../errors.js'
import type { Reporter, Summary } from '../events.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { createPlainReporter } from '../report/plain.js'
import type { AppOptions } from './options/options.js'
import type { ProcessContext } from './process-context.js'
import { askTerminal, createAsk } from './prompt.js'
import { stampOf, type WatchedFiles } from './resume/watch-files.js'

/** The loaded playbooks of a command, which it can run several times on the same connections. */
export interface Loaded {
  run(options: AppOptions, context: ProcessContext, observer?: Reporter): Promise<ExitCode>
  /** Returns the files that have changed since they were read. */
  editedFiles(): string[]
  readonly watch: WatchedFiles['watch']
}

/** The result of a run in check mode. */
interface Prediction {
  readonly exitCode: ExitCode
  /** The tasks that would change something, each with its host. */
  readonly changes: readonly string[]
  readonly summaries: readonly Summary[]
}

async function predict(loaded: Loaded, options: AppOptions, context: ProcessContext): Promise<Prediction> {
  const changes: string[] = []
  let summaries: readonly Summary[] = []
  const exitCode = await loaded.run({ ...options, check: true }, context, {
    handle(event) {
      if (event.type === 'run_finished') summaries = event.summaries ?? []
      if (event.type === 'host_finished' && ['changed', 'unknown'].includes(event.result.status))
        changes.push(`${event.task.at} ${event.result.host}`)
    },
  })
  return { exitCode, changes: changes.sort(), summaries }
}

/** @returns undefined if the user agrees, or else the reason */
async function refusal(context: ProcessContext): Promise<string | undefined> {
  const ask = createAsk(context, {}, context.ask ?? askTerminal)
  try {
    const answer = await ask('\nMake these changes? Type yes to continue', { private: false })
    return answer.trim().toLowerCase() === 'yes' ? undefined : 'the answer was not yes'
  } catch (error) {
    if (error instanceof Interrupted) return 'interrupted'
    return `${(error as Error).message}. To continue without the question, add --yes`
  }
}

/** Predicts again with the hosts locked. Its output appears only if the result differs. */
async function confirm(
  loaded: Loaded,
  options: AppOptions,
  context: ProcessContext,
  shown: Prediction,
  editedInputs: readonly string[],
): Promise<ExitCode> {
  const output: string[] = []
  const { colour, stderr } = context
  const reporter = createPlainReporter({ colour, verbosity: 0, write: (text) => void output.push(text) })
  stderr.write('Locking the hosts, and checking the plan again\n')
  const unrecorded = { ...options, locksFirst: true, journal: 'none', reports: [] }
  const current = await predict(loaded, unrecorded, { ...context, reporter })
  const edited = [...new Set([...loaded.editedFiles(), ...editedInputs])]
  const differs = JSON.stringify(current) !== JSON.stringify(shown)
  if (!differs && edited.length === 0) return exitCodes.ok
  if (differs) stderr.write(output.join(''))
  if (current.exitCode !== exitCodes.ok) return current.exitCode
  const subject = differs ? 'the plan' : edited.join(', ')
  stderr.write(`\nNothing was changed: ${subject} has changed since the question. Repeat the command\n`)
  return exitCodes.wouldChange
}

/**
 * Runs in check mode, asks, and then runs for real while it holds the locks of the hosts. The real run has the summaries
 * that the user saw in the variable `tsplay_approved`.
 */
export async function runReviewed(
  loaded: Loaded,
  options: AppOptions,
  context: ProcessContext,
): Promise<ExitCode> {
  if (options.review === 'show') return loaded.run({ ...options, check: true }, context)
  const asks = options.review === 'ask'
  const inputs: string[] = []
  const stopWatching = loaded.watch((path) => inputs.push(path))
  const shown = await predict(loaded, { ...options, locksFirst: !asks }, context).finally(stopWatching)
  if (shown.exitCode !== exitCodes.ok || shown.changes.length === 0) return shown.exitCode
  if (asks) {
    const stamps = inputs.map(stampOf)
    const reason = await refusal(context)
    if (reason !== undefined) {
      context.stderr.write(`\nNothing was changed: ${reason}\n`)
      return context.stop.aborted ? exitCodes.interrupted : exitCodes.wouldChange
    }
    const edited = inputs.filter((path, at) => stampOf(path) !== stamps[at])
    const exitCode = await confirm(loaded, options, context, shown, edited)
    if (exitCode !== exitCodes.ok) return exitCode
  }
  const extraVars = new Map([...options.extraVars, ['tsplay_approved', shown.summaries]])
  return loaded.run({ ...options, extraVars }, context)
}
