import type { Diagnostic } from '../errors.js'
import type { Reporter } from '../events.js'
import type { Plan } from '../playbook/plays.js'
import type { Announcement, Reviewed } from '../report/brief.js'
import type { Files } from '../syntax/files.js'
import type { Ask } from '../transport/transport.js'
import type { CommandForm } from './spelling.js'

/** The process environment of a run, including its output streams and interrupt signals. */
export interface ProcessContext {
  readonly stdout: {
    write(text: string): unknown
    readonly isTTY?: boolean | undefined
    readonly columns?: number | undefined
  }
  readonly stderr: { write(text: string): unknown; readonly columns?: number | undefined }
  readonly colour: boolean
  readonly cwd: string
  /** The controller's file system. Defaults to the disk. */
  readonly files?: Files | undefined
  /** The default journal directory, which `--journal` overrides. If absent, runs are not recorded by default. */
  readonly journal?: string | undefined
  /** The command line. If set, a failed run prints the command that continues it. */
  readonly argv?: readonly string[] | undefined
  readonly commandForm?: CommandForm | undefined
  /** Rewrites the messages of tasks for the reporter. Only callers of the API set it. */
  readonly rewriteHints?: ((text: string) => string) | undefined
  /** Set in the run of an approved plan. */
  readonly reviewed?: Reviewed | undefined
  /** Set in a run that shows its own plan. Returns each plan once. */
  readonly takeAnnouncement?: (() => Announcement | undefined) | undefined
  /** A reporter that replaces the usual output. */
  readonly reporter?: Reporter | undefined
  /** Receives warnings about input files. By default they are printed. */
  readonly warn?: ((warning: Diagnostic) => void) | undefined
  /** Prompts the user. Defaults to the terminal. */
  readonly ask?: Ask | undefined
  /** Whether a user can answer. Defaults to true with `ask` or a terminal. */
  readonly canAsk?: boolean | undefined
  /** Set in a pod of `--on kubernetes`. `checkPlan` throws an InputError if the plan differs from the controller's. */
  readonly pod?: { checkPlan(plan: Plan): void } | undefined
  /** Triggers an interrupt. Called when the user presses Ctrl-C at a prompt. */
  readonly interrupt: () => void
  /** Aborted by the first interrupt: only `always` sections may still start. */
  readonly stop: AbortSignal
  /** Kills the running tasks, while `always` sections still run. Defaults to `abort`. */
  readonly kill?: AbortSignal | undefined
  /** Aborted by the second interrupt: kills everything. */
  readonly abort: AbortSignal
}
