import { usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { taskTitle } from '../../report/format.js'
import type { JournalEvent } from '../../report/journal.js'
import { journalRuns, readJournal } from '../../report/journal-files.js'
import { createPlainReporter } from '../../report/plain.js'
import { parseArguments } from '../arguments.js'
import { commandOptions } from '../command-options.js'
import type { CommandContext } from './options.js'

/** The command's environment. `journal` is the default journal directory, which `--journal` overrides. */
export interface JournalContext extends CommandContext {
  readonly journal: string
  readonly colour: boolean
}

/**
 * Implements `tsplay journal [RUN]`: replays the output of a run, by default the last one, and shows where it stopped.
 * `--list` lists the recorded runs, newest first.
 * @throws InputError
 */
export function journalCommand(argv: readonly string[], context: JournalContext): ExitCode {
  const { values, positionals } = parseArguments('tsplay journal', argv, commandOptions.journal)
  if (positionals.length > 1) throw usage(`unexpected arguments: ${positionals.slice(1).join(' ')}`)
  const folder = values.journal ?? context.journal
  const runs = journalRuns(folder)
  if (runs.length === 0) throw usage(`no run is recorded in ${folder}`)
  const show = (text: string): unknown => context.stdout.write(text)
  if (values.list) {
    for (const run of runs) show(`${run}  ${titleOf(readJournal(folder, run))}\n`)
    return exitCodes.ok
  }
  const [wanted] = positionals
  const run = wanted === undefined ? runs[0]! : runs.find((name) => name.startsWith(wanted))
  if (run === undefined) throw usage(`no run ${wanted} is recorded`, 'tsplay journal --list shows all runs')
  const events = readJournal(folder, run)
  show(`${run}  ${titleOf(events)}\n`)
  const reporter = createPlainReporter({
    colour: context.colour,
    verbosity: 0,
    listsUnchanged: true,
    write: show,
  })
  for (const event of events) reporter.handle(event)
  if (!hasEnded(events)) show(`\n${describeLastTask(events)}\n`)
  return exitCodes.ok
}

function titleOf(events: readonly JournalEvent[]): string {
  const start = events.find((event) => event.type === 'run_started')
  const end = events.find((event) => event.type === 'run_finished')
  const commandLine = start ? [...start.playbooks, ...(start.check ? ['--check'] : [])].join(' ') : ''
  return `${end ? `exit ${end.exitCode}` : 'interrupted'}  ${commandLine}`
}

const hasEnded = (events: readonly JournalEvent[]): boolean =>
  events.some((event) => event.type === 'run_finished')

/** Describes the position of a run that is still going or was killed. */
function describeLastTask(events: readonly JournalEvent[]): string {
  const at = events.findLastIndex((event) => event.type === 'task_started')
  const started = events[at]
  if (started?.type !== 'task_started') return 'the run did not finish; no task had started'
  const after = events.slice(at)
  const finishedHosts = new Set(
    after.flatMap((event) => (event.type === 'host_finished' ? [event.result.host] : [])),
  )
  const waiting = started.hosts.filter((host) => !finishedHosts.has(host))
  const hosts = waiting.length > 0 ? `; no result from: ${waiting.join(' ')}` : ''
  return `the run did not finish; its last task was ${taskTitle(started.task)}, at ${events.at(-1)!.time}${hosts}`
}
