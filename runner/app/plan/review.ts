import { dirname, resolve } from 'node:path'
import { existsSync, statSync } from '../../disk.js'
import { usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { replaceFile } from '../../replace-file.js'
import { createBriefReporter } from '../../report/brief.js'
import { oneLine } from '../../report/format.js'
import { engineVariables } from '../../run-names.js'
import type { AppOptions } from '../options/options.js'
import type { ProcessContext } from '../process-context.js'
import { stampOf } from '../resume/watch-files.js'
import { refusal } from './consent.js'
import { bindingLines, fingerprintOf } from './fingerprint.js'
import { planJson } from './json.js'
import { differencesOf, readPlan } from './plan-file.js'
import { type Loaded, type Prediction, predict, reviewedIn } from './predict.js'
import { planMarkdown } from './text.js'

function stop({ stderr }: ProcessContext, reason: string): ExitCode {
  stderr.write(`\nNothing was changed: ${reason}\n`)
  return exitCodes.wouldChange
}

/** Asks, and predicts again with the hosts locked. That output appears only if the result differs. */
async function confirm(
  loaded: Loaded,
  options: AppOptions,
  context: ProcessContext,
  shown: Prediction,
): Promise<ExitCode> {
  const stamps = shown.taskFiles.map(stampOf)
  const reason = await refusal(context, shown.confirmation)
  if (reason !== undefined) {
    const exitCode = stop(context, reason)
    return context.stop.aborted ? exitCodes.interrupted : exitCode
  }
  const editedInputs = shown.taskFiles.filter((path, at) => stampOf(path) !== stamps[at])
  const output: string[] = []
  const { colour, stderr } = context
  const reporter = createBriefReporter({
    colour,
    stage: 'plan',
    width: context.stdout.columns || undefined,
    write: (text) => void output.push(text),
  })
  stderr.write('Locking the hosts, and checking the plan again\n')
  const unrecorded = { ...options, locksFirst: true, journal: 'none', reports: [] }
  const current = await predict(loaded, unrecorded, { ...context, reporter })
  const edited = [...new Set([...loaded.editedFiles(), ...editedInputs])]
  const essence = (each: Prediction): string =>
    JSON.stringify([each.exitCode, each.summaries, bindingLines(each)])
  const differs = essence(current) !== essence(shown)
  if (!differs && edited.length === 0) return exitCodes.ok
  if (differs) stderr.write(output.join(''))
  if (current.exitCode !== exitCodes.ok) return current.exitCode
  return stop(
    context,
    `${differs ? 'the plan' : edited.join(', ')} has changed since the question. Repeat the command`,
  )
}

/** An atomic write would replace a device or a pipe. @throws InputError */
function checkTarget(path: string): void {
  if (!existsSync(`${dirname(path)}/`))
    throw usage(`the plan cannot be saved: there is no directory ${dirname(path)}`, 'create it first')
  if (existsSync(path) && !statSync(path).isFile())
    throw usage(
      `the plan cannot be saved: ${path} is not a regular file`,
      'name a file; --markdown - prints the plan',
    )
}

/** Prints the plan, and writes the requested files if it is complete. @throws InputError */
async function show(loaded: Loaded, options: AppOptions, context: ProcessContext): Promise<ExitCode> {
  const { planOut, planMarkdown: markdown } = options
  const { cwd, stdout, stderr } = context
  for (const path of [planOut, markdown]) if (path !== undefined) checkTarget(resolve(cwd, path))
  const aside = { ...context, stdout: { write: (text: string) => stderr.write(text) } }
  const shown = await predict(loaded, options, markdown === '-' || options.planJson ? aside : context)
  if (!shown.isComplete) return shown.exitCode
  if (planOut !== undefined)
    replaceFile(resolve(cwd, planOut), `${JSON.stringify(fingerprintOf(shown, options, cwd), null, 2)}\n`)
  if (options.planJson) stdout.write(planJson(shown))
  if (markdown === '-') stdout.write(planMarkdown(shown.rows))
  else if (markdown !== undefined) replaceFile(resolve(cwd, markdown), planMarkdown(shown.rows))
  return shown.exitCode
}

const maxDifferences = 10

function staleText(file: string, differences: readonly string[]): string {
  const more = differences.length - maxDifferences
  const lines = [...differences.slice(0, maxDifferences), ...(more > 0 ? [`and ${more} more`] : [])]
  return `the plan in ${file} no longer holds\n${lines.map((line) => `  ${oneLine(line)}\n`).join('')}Save and review a new plan`
}

/**
 * Runs in check mode, gets the approval, and then runs for real while it holds the locks of the hosts. The real run has the
 * approved summaries in the variable `tsplay_approved`.
 */
export async function runReviewed(
  loaded: Loaded,
  options: AppOptions,
  context: ProcessContext,
): Promise<ExitCode> {
  const { review, planFile } = options
  if (review === 'show') return show(loaded, options, context)
  const saved = planFile === undefined ? undefined : readPlan(resolve(context.cwd, planFile))
  const shown = await predict(loaded, review === 'yes' ? { ...options, locksFirst: true } : options, context)
  // A playbook that has come as far as naming its confirmation goes on without the unreachable hosts.
  const goesOn = shown.confirmation !== undefined && shown.exitCode === exitCodes.unreachable
  if (shown.exitCode !== exitCodes.ok && !goesOn) return shown.exitCode
  const differences = saved ? differencesOf(saved, fingerprintOf(shown, options, context.cwd)) : []
  if (differences.length > 0) return stop(context, staleText(planFile!, differences))
  if (!shown.hasChanges) return exitCodes.ok
  const exitCode = review === 'ask' ? await confirm(loaded, options, context, shown) : exitCodes.ok
  if (exitCode !== exitCodes.ok) return exitCode
  const extraVars = new Map([...options.extraVars, [engineVariables.approved, shown.summaries]])
  if (shown.confirmation !== undefined) extraVars.set('confirm', shown.confirmation)
  return loaded.run({ ...options, extraVars }, { ...context, reviewed: reviewedIn(shown) })
}
