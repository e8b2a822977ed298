import { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import type { Client } from 'ssh2'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { createTransport } from '../../../../../runner/transport/index.js'
import { sendWholePackets } from '../../../../../runner/transport/ssh/patches/whole-packets.js'
import { type TestServer, testServer } from '../../ssh-server.js'

describe('coalescing the writes of one tick', () => {
  let server: TestServer | undefined
  afterEach(async () => {
    vi.restoreAllMocks()
    await server?.close()
  })

  it('over a socket', async () => {
    server = await testServer()
    const { port } = server.target
    const lengths: number[] = []
    const write = Socket.prototype._write
    vi.spyOn(Socket.prototype, '_write').mockImplementation(function (this: Socket, piece: Buffer, ...rest) {
      if (this.remotePort === port) lengths.push(piece.length)
      write.call(this, piece, ...rest)
    })
    const connection = await createTransport().connect(server.target)
    for (let count = 0; count < 10; count++) await connection.run({ body: `echo ${count}` })
    await connection.close()
    // A 4-byte write would be a packet's length field sent separately.
    expect(lengths).not.toContain(4)
    expect(lengths).not.toEqual([])
  })

  it('over a channel without vectored writes, and after rekeying', async () => {
    const written: string[] = []
    const stream = new Duplex({
      read: () => {},
      write: (piece, _, done) => {
        written.push(String(piece))
        done()
      },
    })
    const protocol = { _onWrite: (piece: string) => stream.write(piece) }
    sendWholePackets({ _protocol: protocol } as unknown as Client, stream)
    for (const keys of ['old', 'new']) {
      const write = protocol._onWrite
      for (const packet of ['-one-', '-two-']) for (const piece of [keys, packet, 'tag']) write(piece)
      await new Promise((resolve) => setImmediate(resolve))
    }
    expect(written).toEqual(['old-one-tagold-two-tag', 'new-one-tagnew-two-tag'])
  })
})
