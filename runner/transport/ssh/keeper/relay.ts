import type { Socket } from 'node:net'
import type { Channel } from '../../session/channel.js'
import { ConnectError } from '../../transport.js'
import type { Login } from '../dialer.js'
import { type ChannelEvent, type Exec, send, toFailure } from './protocol.js'

/** A connection that is leased to a run. */
export interface Lease {
  readonly login: Login
  readonly idleMs: number
  readonly channels: Map<number, Promise<Channel>>
  readonly onClose: () => void
}

/** Starts a program on the host, and relays its streams over the run's socket until it ends. */
export async function relayChannel(socket: Socket, exec: Exec, lease: Lease | undefined): Promise<void> {
  const emit = (event: ChannelEvent): boolean => send(socket, event)
  try {
    if (!lease) throw new ConnectError('closed', 'the connection was closed')
    const { remote } = lease.login
    const opening = remote.exec(exec.command)
    lease.channels.set(exec.channel, opening)
    const channel = await opening
    emit({ type: 'started' })
    socket.pipe(channel.stdin.on('error', () => {}))
    for (const type of ['stdout', 'stderr'] as const) {
      const stream = channel[type]
      stream.on('data', (data: Buffer) => emit({ type, data }) || stream.pause())
      socket.on('drain', () => stream.resume()).on('close', () => stream.resume())
    }
    const end = await channel.ended
    // ssh2 closes a channel once stdout has been read, so a paused stderr may still have buffered data.
    while (channel.stderr.read() !== null);
    emit({ type: 'ended', end, lost: remote.lostReason() })
  } catch (error) {
    emit({ type: 'refused', error: toFailure(error) })
  } finally {
    lease?.channels.delete(exec.channel)
    socket.unpipe().resume().end()
  }
}
