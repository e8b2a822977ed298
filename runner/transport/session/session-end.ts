import { ConnectError } from '../transport.js'
import type { ChannelEnd } from './channel.js'
import type { Job, SessionOutcome } from './job.js'
import { output } from './output-buffer.js'
import { deathSignal, lastLine } from './signals.js'

const connectionLost = 'the connection was lost'

/** Whether the host reported an exit status. If not, the connection was lost. */
export function hasExitStatus(end: ChannelEnd): boolean {
  return end.code !== null || end.signal !== null
}

/** Creates the error for a login that exited before the shell was ready. */
export function noShellError(end: ChannelEnd, loginOutput: string): ConnectError {
  const message = lastLine(loginOutput)
  return new ConnectError(
    'shell',
    `the host started no shell: the login ended with status ${end.code ?? end.signal}${message && ` (${message})`}`,
    'the login shell of the user must be able to run /bin/sh',
  )
}

/** Returns the outcome of an unfinished script after its shell has exited. */
export function endOutcome(job: Job, end: ChannelEnd): SessionOutcome {
  const hasStatus = hasExitStatus(end)
  if (job.state === 'queued')
    return hasStatus ? { kind: 'notStarted' } : { kind: 'lost', sent: false, reason: connectionLost }
  if (!hasStatus) return { kind: 'lost', sent: true, reason: connectionLost }
  if (job.state === 'written') return { kind: 'notStarted' }
  const signal = deathSignal(end)
  if (signal) return { kind: 'signalled', signal, ...output(job.stdout, job.stderr) }
  return { kind: 'lost', sent: true, reason: `the shell on the host ended with status ${end.code}` }
}
