import { setDefaultAutoSelectFamilyAttemptTimeout } from 'node:net'
import { journalFolder } from '../app/options/journal-folder.js'
import type { AppOptions } from '../app/options/options.js'
import type { CommandForm } from '../app/spelling.js'
import { InputError, Unanswered } from '../errors.js'
import type { Files } from '../syntax/files.js'
import { wantsColour } from './colour.js'

/** A run parsed from the command line. `files` is set if the run needs in-memory files. */
export interface RunRequest {
  readonly options: AppOptions
  readonly files?: Files | undefined
  /** Lines for stderr that name the files which the command has chosen. */
  readonly notes?: readonly string[]
  readonly commandForm?: CommandForm
  /** Replaces the error of a question that the playbook cannot ask. */
  readonly unanswered?: Error | undefined
  /** Added to the error for an unknown name in `--limit`. */
  readonly limitHint?: string | undefined
  /** The command's own `--help` page, if it has one. */
  readonly help?: (() => string) | undefined
}

const withLimitHint = ({ diagnostics, exitCode }: InputError, hint: string): InputError =>
  new InputError(
    diagnostics.map((each) =>
      each.code === 'pattern' && each.hint && !each.span ? { ...each, hint: `${hint}; ${each.hint}` } : each,
    ),
    exitCode,
  )

/** Starts a run in this process. If `argv` is given, a failed run prints the command that continues it. */
export async function startRun(
  { options, files, notes = [], unanswered, limitHint, commandForm }: RunRequest,
  argv?: readonly string[],
): Promise<number> {
  for (const note of notes) process.stderr.write(`${note}\n`)
  // This is for downloads and the other requests of the controller.
  setDefaultAutoSelectFamilyAttemptTimeout((await import('../transport/ssh/tcp.js')).addressTimeoutMs)
  const { runApp } = await import('../app/run.js')
  const { listenForInterrupts } = await import('./interrupts.js')
  return runApp(options, {
    stdout: process.stdout,
    stderr: process.stderr,
    colour: wantsColour(),
    cwd: process.cwd(),
    files,
    argv,
    commandForm,
    journal: journalFolder(),
    ...listenForInterrupts((text) => process.stderr.write(text)),
  }).catch((error: unknown) => {
    if (error instanceof Unanswered) throw unanswered ?? error
    throw error instanceof InputError && options.limit && limitHint ? withLimitHint(error, limitHint) : error
  })
}
