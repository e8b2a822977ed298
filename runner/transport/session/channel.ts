import type { Readable, Writable } from 'node:stream'

/** The exit status of a channel's program. If both fields are null, the connection was lost and the status is unknown. */
export interface ChannelEnd {
  readonly code: number | null
  readonly signal: string | null
}

/** A program running on a host, with its standard streams and exit status. */
export interface Channel {
  readonly stdin: Writable
  readonly stdout: Readable
  readonly stderr: Readable
  /** Resolves after the last byte of both output streams has been delivered. Never rejects. */
  readonly ended: Promise<ChannelEnd>
  /** Closes the channel immediately. The program may keep running. */
  close(): void
  /** Sends a signal to the program's process group, if the transport supports it. */
  signal(name: 'KILL'): void
}

/** Starts programs on one host, either over an SSH connection or locally. */
export interface Remote {
  /**
   * Starts a program through the login shell. The command must parse the same way in sh, csh and fish.
   * @throws ConnectError 'closed' if the connection is lost, 'shell' if the host refuses another channel
   */
  exec(command: string): Promise<Channel>
  /** Returns the reason why the connection was lost, or undefined while it is open. */
  lostReason(): string | undefined
  close(): Promise<void>
  /** The maximum number of persistent shells per user. The default is small, because sshd limits sessions per connection. */
  readonly maxShells?: number | undefined
  /** Leaves the connection open for the next run. Call it only when nothing is running on it. */
  leave?(): Promise<void>
  /** The seconds of silence after which the controller is certain to have dropped the connection. Absent means never. */
  readonly deadAfterSeconds?: number | undefined
}
