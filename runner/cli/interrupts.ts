import { exitCodes } from '../exit-codes.js'

/** The signals that interrupt a run. */
export interface Interrupts {
  /** Acts like SIGINT. Called when the user presses Ctrl-C at a prompt. */
  readonly interrupt: () => void
  /** When aborted, only `always` sections may still start. */
  readonly stop: AbortSignal
  /** When aborted, running tasks are killed, but `always` sections still run. */
  readonly kill: AbortSignal
  /** When aborted, everything is killed. */
  readonly abort: AbortSignal
}

/** The grace period for running tasks after SIGTERM. It is short because SIGKILL usually follows soon. */
const termGraceMs = 5000
/** The process exits this long after the second signal, even if the run hangs. */
const abortGraceMs = 12_000

/** Signals that interrupt a run. */
const interruptSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
type InterruptingSignal = (typeof interruptSignals)[number]

/**
 * Installs the signal handlers. The first signal lets running tasks finish (within a few seconds for SIGTERM) and `always`
 * sections run. The second kills running tasks, and the third exits immediately. SIGHUP is ignored after the first signal.
 */
export function listenForInterrupts(warn: (text: string) => void): Interrupts {
  const [stop, kill, abort] = [new AbortController(), new AbortController(), new AbortController()]
  let count = 0
  const interrupt = (signal: InterruptingSignal = 'SIGINT'): void => {
    // A closing terminal may send SIGHUP more than once.
    if (signal === 'SIGHUP' && count > 0) return
    count++
    if (count === 1) {
      warn(firstSignalMessages[signal])
      stop.abort()
      if (signal === 'SIGTERM') setTimeout(() => kill.abort(), termGraceMs).unref()
    } else if (count === 2) {
      abort.abort()
      setTimeout(() => process.exit(exitCodes.interrupted), abortGraceMs).unref()
    } else process.exit(exitCodes.interrupted)
  }
  for (const signal of interruptSignals) process.on(signal, () => interrupt(signal))
  return { interrupt: () => interrupt(), stop: stop.signal, kill: kill.signal, abort: abort.signal }
}

const finishingText = 'finishing the running tasks and `always` sections'
const firstSignalMessages = {
  SIGINT: `\ninterrupted: ${finishingText}; press Ctrl-C again to kill them\n`,
  SIGTERM: `terminated: killing the running tasks in ${termGraceMs / 1000} s, then running \`always\` sections\n`,
  SIGHUP: `the terminal was closed: ${finishingText}\n`,
}
