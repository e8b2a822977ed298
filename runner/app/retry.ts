import type { Emit, RunEvent } from '../events.js'
import { exitCodes } from '../exit-codes.js'
import { isFailure } from '../report/format.js'

type RunFinished = Extract<RunEvent, { type: 'run_finished' }>

/**
 * Adds the command that continues a failed run to its last event. A run gets none if it was only refused, or if its remedies
 * have the command already.
 */
export function withNextCommand(emit: Emit, commandOf: (event: RunFinished) => string | undefined): Emit {
  const seen = { problem: false, command: false, otherFailure: false, change: false }
  return (event) => {
    if (event.type === 'host_finished' && !event.result.ignored && !event.result.rescued) {
      seen.change ||= event.result.status === 'changed'
      for (const { problems, isTransient } of event.result.items.filter(isFailure)) {
        seen[problems && !isTransient ? 'problem' : 'otherFailure'] = true
        seen.command ||= problems?.some(({ remedies }) => remedies.some(({ command }) => command)) ?? false
      }
    }
    if (event.type !== 'run_finished') return emit(event)
    const isHalfDone = seen.change && !event.check && !seen.command
    const canHelp =
      !seen.problem || seen.otherFailure || isHalfDone || event.exitCode === exitCodes.interrupted
    emit(canHelp ? { ...event, next: commandOf(event) } : event)
  }
}
