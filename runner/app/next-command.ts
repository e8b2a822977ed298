import type { RunEvent } from '../events.js'
import { exitCodes, hasFailed } from '../exit-codes.js'
import { runName } from '../report/journal-files.js'
import { maskedArguments } from './masked-arguments.js'

type RunFinished = Extract<RunEvent, { type: 'run_finished' }>

/**
 * Returns the command that continues a failed run. It uses `--resume` if the progress was recorded. Otherwise it reruns on the
 * failed hosts, or on all hosts if the run ended early or no journal names the failed ones.
 */
export function nextCommand(
  argv: readonly string[],
  { exitCode, complete, stats }: RunFinished,
  canResume = false,
  hasJournal = true,
): string | undefined {
  if (exitCode === exitCodes.ok || exitCode === exitCodes.wouldChange) return undefined
  if (canResume)
    return ['tsplay', ...maskedArguments(withoutLimit(withoutResume(argv))), '--resume'].join(' ')
  const hosts = Object.values(stats)
  const failedCount = hosts.filter(hasFailed).length
  const isPartialFailure = complete !== false && failedCount > 0 && failedCount < hosts.length
  const words =
    isPartialFailure && hasJournal
      ? [...argumentsForOtherHosts(argv), '--limit', '@failed']
      : repeatedArguments(argv)
  return ['tsplay', ...words].join(' ')
}

/** Returns the masked arguments that repeat a run on the same hosts. */
export const repeatedArguments = (argv: readonly string[]): string[] =>
  maskedArguments(withoutSavedPlan(argv))

/**
 * Returns the masked arguments that repeat a run with a new `--limit`, which the caller adds. They lack `--yes`, because the user
 * has approved the changes only for the original hosts.
 */
export const argumentsForOtherHosts = (argv: readonly string[]): string[] =>
  maskedArguments(withoutLimit(withoutSavedPlan(argv)).filter((word) => word !== '--yes'))

/** Removes `--plan` and its value, since a saved plan is outdated once a part of it has run or the user has corrected an input. */
function withoutSavedPlan(argv: readonly string[]): string[] {
  return argv.filter((word, at) => !/^--plan(?:=|$)/.test(word) && argv[at - 1] !== '--plan')
}

/** Removes `--resume` and its value, since the suggested command always continues the latest run. */
function withoutResume(argv: readonly string[]): string[] {
  return argv.filter(
    (word, at) => !/^--resume(?:=|$)/.test(word) && !(argv[at - 1] === '--resume' && runName.test(word)),
  )
}

function withoutLimit(argv: readonly string[]): string[] {
  const isLimitFlag = (word: string | undefined): boolean => word === '-l' || word === '--limit'
  return argv.filter(
    (word, at) => !isLimitFlag(word) && !isLimitFlag(argv[at - 1]) && !/^(?:-l.|--limit=)/.test(word),
  )
}
