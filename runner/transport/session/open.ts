import type { Become } from '../transport.js'
import { awaitGranted, becomeCommand, becomeError } from './become.js'
import type { Channel, Remote } from './channel.js'
import { Session, type SessionOptions } from './session.js'

/** The timeout for sudo, su or doas to respond. */
const becomeTimeoutMs = 30_000

/**
 * Starts a program on a host, as the become user if there is one. Resolves after any password prompt has been answered.
 * @throws ConnectError
 */
export async function startProgram(
  remote: Remote,
  become: Become | undefined,
  program?: string,
): Promise<Channel> {
  const { command, handshake } = becomeCommand(become, program)
  const channel = await remote.exec(command)
  if (handshake) await awaitGranted(channel, handshake, becomeTimeoutMs)
  return channel
}

/** Opens a persistent shell on a host. @throws ConnectError */
export async function openSession(
  remote: Remote,
  become: Become | undefined,
  options: SessionOptions,
): Promise<Session> {
  const channel = await startProgram(remote, become)
  if (!become) return new Session(channel, options)
  return new Session(channel, { ...options, refusal: (end, output) => becomeError(become, end, output) })
}
