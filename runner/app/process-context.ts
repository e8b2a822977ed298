import type { Diagnostic } from '../errors.js'
import type { Reporter } from '../events.js'
import type { Plan } from '../plan/plays.js'
import type { Files } from '../syntax/files.js'
import type { Ask } from '../transport/transport.js'

/** What the process gives a run: streams, and the two stages of an interruption. */
export interface ProcessContext {
  readonly stdout: { write(text: string): unknown; readonly isTTY?: boolean | undefined }
  readonly stderr: { write(text: string): unknown }
  readonly colour: boolean
  readonly cwd: string
  /** The controller's files; the disk unless given. */
  readonly files?: Files | undefined
  /** Where runs are recorded unless an option says; absent, nowhere. */
  readonly journal?: string | undefined
  /** The command line. With it, a run that fails prints the command that continues it. */
  readonly argv?: readonly string[] | undefined
  /** Shows the run in place of the usual output. */
  readonly reporter?: Reporter | undefined
  /** Receives warnings about files; without it, they are printed. */
  readonly warn?: ((warning: Diagnostic) => void) | undefined
  /** How a person is asked; the terminal unless given. */
  readonly ask?: Ask | undefined
  /** In a pod of `--on kubernetes`. `checkPlan` throws an InputError unless the plan is that of the controller. */
  readonly pod?: { checkPlan(plan: Plan): void } | undefined
  /** What Ctrl-C does: called where it was the answer to a question. */
  readonly interrupt: () => void
  /** First interrupt: start nothing new but `always` sections. */
  readonly stop: AbortSignal
  /** Kill the running tasks; `always` sections still run. What `abort` does unless given. */
  readonly kill?: AbortSignal | undefined
  /** Second interrupt: kill everything. */
  readonly abort: AbortSignal
}
