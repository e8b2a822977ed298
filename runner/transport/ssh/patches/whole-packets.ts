import type { Duplex } from 'node:stream'
import type { Client } from 'ssh2'

/** The private members of ssh2 that this patch uses (see login.ts). */
interface ClientInternals {
  /** The write function that each new cipher captures after a key exchange. */
  readonly _protocol: { _onWrite: (piece: Buffer) => void }
}

/**
 * Coalesces all writes of one tick. ssh2 writes an AES-GCM packet in three pieces: length, payload and tag. Each would
 * otherwise cost a system call and a TCP segment that wakes sshd, and behind a jump host a separate SSH packet.
 * Call it immediately after `client.connect`, with the same stream.
 */
export function sendWholePackets(client: Client, stream: Duplex): void {
  const { _protocol: protocol } = client as unknown as ClientInternals
  // Sockets implement vectored writes, but the channel to a jump host does not.
  stream._writev ??= (pieces, done) =>
    stream._write(Buffer.concat(pieces.map(({ chunk }) => chunk as Buffer)), 'buffer' as BufferEncoding, done)
  let corked = false
  const release = (): void => {
    corked = false
    stream.uncork()
  }
  const write = protocol._onWrite
  protocol._onWrite = (piece) => {
    if (!corked) {
      corked = true
      stream.cork()
      process.nextTick(release)
    }
    write(piece)
  }
}
