import { spawn } from 'node:child_process'
import dns from 'node:dns'
import { once } from 'node:events'
import { connect } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Settings } from '../../../../runner/transport/ssh/settings.js'
import { openTcp } from '../../../../runner/transport/ssh/tcp.js'

/** Accepts nothing until its stdin has data. Once its queue is full, the kernel drops a SYN, which is repeated after 1 s. */
const slowServer = `const server = require('net').createServer().listen({ host: '127.0.0.1', port: 0, backlog: 1 }, () => {
  require('fs').writeSync(1, String(server.address().port))
  require('fs').readSync(0, Buffer.alloc(1))
})`

it.runIf(process.platform === 'linux')(
  'waits for a slow address of a name whose other one refuses',
  async () => {
    const server = spawn(process.execPath, ['-e', slowServer])
    onTestFinished(() => void server.kill('SIGKILL'))
    const port = Number(String(await once(server.stdout, 'data')))
    const queued = [1, 2].map(() => connect(port, '127.0.0.1').on('error', () => undefined))
    await Promise.all(queued.map((socket) => once(socket, 'connect')))
    const addresses = [
      { address: '127.0.0.1', family: 4 },
      { address: '::1', family: 6 },
    ]
    const lookup = (_name: string, _options: object, done: (error: null, found: unknown) => void) =>
      done(null, addresses)
    const spy = vi.spyOn(dns, 'lookup').mockImplementation(lookup as never)
    onTestFinished(() => spy.mockRestore())
    const opening = openTcp(
      { address: 'two.test', port, family: 0, connectTimeoutMs: 20_000 } as Settings,
      20_000,
    )
    setTimeout(() => server.stdin.write('x'), 400)
    const socket = await opening
    expect(socket.remoteAddress).toBe('127.0.0.1')
    for (const each of [socket, ...queued]) each.destroy()
  },
)
