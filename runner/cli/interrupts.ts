import { exitCodes } from '../exit-codes.js'

/** What the process gives a run to be interrupted by. */
export interface Interrupts {
  /** What a signal does; called where Ctrl-C was the answer to a question. */
  readonly interrupt: () => void
  /** Start nothing new but `always` sections. */
  readonly stop: AbortSignal
  /** Kill the running tasks; `always` sections still run. */
  readonly kill: AbortSignal
  /** Kill everything. */
  readonly abort: AbortSignal
}

/** How long running tasks may take after SIGTERM: whoever sent it mostly sends SIGKILL soon after. */
const termGraceMs = 5000
/** However a run hangs, it is over this long after the second signal. */
const abortGraceMs = 12_000

/** Signals that interrupt a run. */
const interrupting = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
type InterruptingSignal = (typeof interrupting)[number]

/**
 * The first signal lets running tasks finish and `always` sections run; after SIGTERM the tasks have a few seconds for it. The
 * second one kills what runs, the third one ends the process at once. A closed terminal (SIGHUP) counts as a first signal.
 */
export function listenForInterrupts(warn: (text: string) => void): Interrupts {
  const [stop, kill, abort] = [new AbortController(), new AbortController(), new AbortController()]
  let count = 0
  const interrupt = (signal: InterruptingSignal = 'SIGINT'): void => {
    // A terminal that closes may send it more than once.
    if (signal === 'SIGHUP' && count > 0) return
    count++
    if (count === 1) {
      warn(firstText[signal])
      stop.abort()
      if (signal === 'SIGTERM') setTimeout(() => kill.abort(), termGraceMs).unref()
    } else if (count === 2) {
      abort.abort()
      setTimeout(() => process.exit(exitCodes.interrupted), abortGraceMs).unref()
    } else process.exit(exitCodes.interrupted)
  }
  for (const signal of interrupting) process.on(signal, () => interrupt(signal))
  return { interrupt: () => interrupt(), stop: stop.signal, kill: kill.signal, abort: abort.signal }
}

const finishing = 'finishing the running tasks and `always` sections'
const firstText = {
  SIGINT: `\ninterrupted: ${finishing}; press Ctrl-C again to kill them\n`,
  SIGTERM: `terminated: killing the running tasks in ${termGraceMs / 1000} s, then running \`always\` sections\n`,
  SIGHUP: `the terminal was closed: ${finishing}\n`,
}
