import { type ApplyHost, ModuleFailure } from 'tsplay'
import { optionText, refusal, withCode } from 'tsplay/kit'
import { shortened } from '../cluster/table.js'
import { poll } from '../kubernetes/readiness.js'

/** Shortens a list of workloads to what fits a screen. */
export const firstLines = (lines: readonly string[]): string[] => shortened(lines, 10)

/** Builds the failure of a wait for workloads. */
export const workloadFailure = (cause: string, lines: readonly string[]): ModuleFailure =>
  new ModuleFailure(
    withCode(
      'workloads-down',
      refusal(
        [`${cause}:`, ...firstLines(lines)].join('\n  '),
        { text: 'Find the cause', command: 'status' },
        `If they only need longer, add ${optionText('cluster_workload_timeout', 'SECONDS')}; 0 skips the waits for workloads`,
      ),
    ),
  )

export const interruption = (subject = 'workloads'): ModuleFailure =>
  new ModuleFailure([`interrupted while it waited for ${subject}`]).coded('interrupted')

/** Polls for at most `seconds`, and returns the last value. @throws ModuleFailure also if the user interrupts the run */
export async function pollOrStop<T>(
  host: ApplyHost,
  seconds: number,
  read: () => Promise<T>,
  accept: (value: T) => boolean,
  pause = 1,
): Promise<T> {
  const value = await poll(
    host,
    { wait_timeout: seconds, wait_sleep: pause },
    read,
    (each) => accept(each) || host.isInterrupted?.() === true,
  )
  if (host.isInterrupted?.()) throw interruption()
  return value
}

/** Returns a function that shows which workloads a task waits for, whenever they change. */
export function waitReporter(host: ApplyHost): (workloads: readonly string[]) => void {
  let shown = ''
  return (workloads) => {
    const text = workloads.slice(0, 3).join(', ')
    if (text !== '' && text !== shown) host.waitsFor?.(text)
    shown = text
  }
}
