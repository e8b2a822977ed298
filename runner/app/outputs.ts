import { randomBytes } from 'node:crypto'
import { appendFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Reporter } from '../events.js'
import { createBriefReporter } from '../report/brief.js'
import { type JournalFile, openJournal } from '../report/journal-files.js'
import { createJsonlReporter } from '../report/jsonl.js'
import { createPlainReporter } from '../report/plain.js'
import type { AppOptions } from './options/options.js'
import type { ProcessContext } from './process-context.js'

/** Picks the reporter: live output on a terminal, plain lines in pipes and CI. */
export async function createReporter(options: AppOptions, context: ProcessContext): Promise<Reporter> {
  if (context.reporter) return context.reporter
  const write = (text: string): void => {
    context.stdout.write(text)
  }
  const { verbosity, showsResults } = options
  const shared = { colour: context.colour, verbosity, showsResults, write }
  const interactive = context.stdout.isTTY && process.env.TERM !== 'dumb' && !process.env.CI
  if (options.output === 'jsonl') return createJsonlReporter(write)
  const isBrief = options.isBrief && verbosity === 0
  const brief = {
    ...shared,
    stop: context.stop,
    isQuiet: options.result !== undefined,
    reviewed: context.reviewed,
    takeAnnouncement: context.takeAnnouncement,
    width: context.stdout.columns || undefined,
    stage: options.review && (options.check ? ('plan' as const) : ('apply' as const)),
  }
  if (options.output === 'plain' || (options.output === 'auto' && !interactive)) {
    const reporter = isBrief ? createBriefReporter(brief) : createPlainReporter(shared)
    return process.env.GITHUB_ACTIONS === 'true' ? withGithubOutput(reporter, write) : reporter
  }
  if (isBrief)
    return createBriefReporter({
      ...brief,
      screen: (await import('../report/screen.js')).createScreen(write, context.stop),
    })
  const { createTtyReporter } = await import('../report/tty.js')
  return createTtyReporter({ ...shared, stop: context.stop })
}

/** Wraps a reporter to add annotations and a job summary in GitHub Actions. */
async function withGithubOutput(reporter: Reporter, write: (text: string) => void): Promise<Reporter> {
  const { createGithubReporter } = await import('../report/github.js')
  const file = process.env.GITHUB_STEP_SUMMARY
  const summarize = (text: string): void => {
    try {
      if (file) appendFileSync(file, text)
    } catch {
      // A summary that cannot be written must not fail the job.
    }
  }
  return createGithubReporter(reporter, { write, summarize, token: randomBytes(16).toString('hex') })
}

/** Opens the `--report` files, loading their code only if needed. @throws InputError if one cannot be written */
export async function openReports(
  { reports = [] }: AppOptions,
  context: ProcessContext,
  fail: (text: string) => void,
): Promise<Reporter[]> {
  if (reports.length === 0) return []
  const { openReport } = await import('../report/files/index.js')
  return reports.map((request) => openReport(request, context.cwd, fail))
}

/** Returns the journal directory, or undefined if runs are not recorded. */
export function journalOf({ journal }: AppOptions, context: ProcessContext): string | undefined {
  if (journal === 'none') return undefined
  return journal === undefined ? context.journal : resolve(context.cwd, journal)
}

/** Opens this run's journal file. If it cannot be written, the run warns and continues. */
export function openRunJournal(folder: string | undefined, context: ProcessContext): JournalFile | undefined {
  if (folder === undefined) return undefined
  const fail = (reason: string): void => {
    context.stderr.write(`warning: the journal of this run cannot be written: ${reason}\n`)
  }
  try {
    return openJournal(folder, fail)
  } catch (error) {
    fail((error as Error).message)
    return undefined
  }
}

/** Appends the plain output to Ansible's `log_path`. If the file cannot be written, the run warns and continues. */
export function openLog({ ansible, verbosity }: AppOptions, context: ProcessContext): Reporter[] {
  const path = context.pod ? undefined : ansible?.logPath
  if (path === undefined) return []
  let isBroken = false
  const write = (text: string): void => {
    try {
      if (!isBroken)
        appendFileSync(path, text.replace(/^(?=.)/gm, `${new Date().toISOString()} | `), { mode: 0o600 })
    } catch (error) {
      isBroken = true
      context.stderr.write(`warning: log_path cannot be written: ${(error as Error).message}\n`)
    }
  }
  write(`tsplay starts as process ${process.pid}\n`)
  return [createPlainReporter({ colour: false, verbosity: Math.max(1, verbosity), write })]
}
