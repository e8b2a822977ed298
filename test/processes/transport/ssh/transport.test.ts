import { spawn, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect as connectTcp, createServer, type Server } from 'node:net'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterEach, describe, expect, it } from 'vitest'
import { Secret } from '../../../../runner/secrets/secret.js'
import { createTransport } from '../../../../runner/transport/index.js'
import type { Connection, Target } from '../../../../runner/transport/transport.js'
import { eventually, exited } from '../../../support/shells.js'
import { type Faults, type TestServer, testServer } from '../../../support/ssh-server.js'
import { needsTools } from '../../../support/tools.js'

let server: TestServer
let connection: Connection | undefined
afterEach(async () => {
  await connection?.close()
  connection = undefined
  await server?.close()
})

async function connect(
  faults: Faults = {},
  overrides: Partial<Target> = {},
  options = {},
): Promise<Connection> {
  server = await testServer(faults)
  delete process.env.SSH_AUTH_SOCK
  connection = await createTransport(options).connect({ ...server.target, ...overrides })
  return connection
}

const replaceKey = (): void => {
  const [file = ''] = server.target.knownHostsFiles
  const other = readFileSync(file, 'utf8').replace(/.{8}\n$/, 'AAAAAAAA\n')
  writeFileSync(file, other)
}

describe('host keys', () => {
  it.each(['strict', 'accept-new'] as const)(
    'rejects a changed key under %s before authenticating',
    async (policy) => {
      server = await testServer()
      replaceKey()
      const before = readFileSync(server.target.knownHostsFiles[0]!)
      const target = { ...server.target, hostKeyPolicy: policy, password: new Secret('hunter2') }
      await expect(createTransport().connect(target)).rejects.toMatchObject({
        code: 'host-key-changed',
        message: expect.stringMatching(/SHA256:.*known_hosts:1 has ssh-ed25519 SHA256:/),
      })
      expect([server.attempts, server.connections]).toEqual([[], 1])
      expect(readFileSync(server.target.knownHostsFiles[0]!)).toEqual(before)
    },
  )

  it('rejects an unknown key before authenticating', async () => {
    server = await testServer()
    rmSync(server.target.knownHostsFiles[0]!)
    await expect(createTransport().connect(server.target)).rejects.toMatchObject({
      code: 'host-key-unknown',
      message: expect.stringMatching(/host key of node1 .* is not known: ssh-ed25519 SHA256:/),
    })
    expect([server.attempts, server.connections]).toEqual([[], 1])
  })

  it('records an unknown key under accept-new and trusts it afterwards', async () => {
    server = await testServer()
    rmSync(server.target.knownHostsFiles[0]!)
    await (await createTransport().connect({ ...server.target, hostKeyPolicy: 'accept-new' })).close()
    await (await createTransport().connect(server.target)).close()
    expect(readFileSync(server.target.knownHostsFiles[0]!, 'utf8').split('\n')).toHaveLength(2)
  })
})

describe('logging in', () => {
  it('offers the key with its signature at once', async () => {
    await connect()
    expect(server.attempts).toEqual(['none', 'publickey'])
  })

  it('falls back to the password and sends it once', async () => {
    await connect({ methods: ['password'] }, { password: new Secret('pa ss') })
    expect(server.attempts.filter((attempt) => attempt.startsWith('password'))).toEqual(['password pa ss'])
  })

  it('sends the password if the server accepts only keyboard-interactive', async () => {
    await connect({ methods: ['keyboard-interactive'] }, { password: new Secret('pa ss') })
    expect(server.attempts).toContain('answer pa ss')
  })

  it('sends the password only to the first hidden prompt', async () => {
    const questions = [
      [
        { prompt: 'Name: ', echo: true },
        { prompt: 'Password: ', echo: false },
      ],
      [{ prompt: 'New password: ', echo: false }],
    ]
    await connect({ methods: ['keyboard-interactive'], questions }, { password: new Secret('pa ss') })
    expect(server.attempts.slice(-3)).toEqual(['answer ', 'answer pa ss', 'answer '])
  })

  it('tries a wrong password once, and never connects again', async () => {
    const faults: Faults = { methods: ['password', 'keyboard-interactive'], refuseAll: true }
    const failure = connect(faults, { identityFiles: [], password: new Secret('wrong') })
    await expect(failure).rejects.toMatchObject({
      code: 'auth',
      message: expect.stringContaining('password'),
    })
    expect([server.attempts, server.connections]).toEqual([['none', 'password wrong'], 1])
  })

  it('offers agent keys, but not one that was already offered from its file', async () => {
    needsTools('ssh-agent', 'ssh-add')
    server = await testServer()
    const [identity = ''] = server.target.identityFiles
    const socket = join(identity, '..', 'agent')
    const agent = spawn('ssh-agent', ['-D', '-a', socket], { stdio: 'ignore' })
    try {
      await eventually(() => existsSync(socket))
      process.env.SSH_AUTH_SOCK = socket
      expect(spawnSync('ssh-add', ['-q', identity]).status).toBe(0)
      await (await createTransport().connect({ ...server.target, identityFiles: [] })).close()
      expect(server.attempts).toEqual(['none', 'publickey', 'publickey'])
      await server.close()
      server = await testServer({ refuseAll: true })
      const both = createTransport().connect(server.target)
      await expect(both).rejects.toMatchObject({ code: 'auth' })
      expect(server.attempts).toEqual(['none', 'publickey'])
    } finally {
      delete process.env.SSH_AUTH_SOCK
      agent.kill()
    }
  })

  it('reports key files that are missing, encrypted or invalid', async () => {
    needsTools('ssh-keygen')
    server = await testServer()
    const folder = join(server.target.identityFiles[0]!, '..')
    const encrypted = join(folder, 'encrypted')
    const noKey = join(folder, 'no-key')
    writeFileSync(noKey, 'x')
    expect(spawnSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', 'secret', '-f', encrypted]).status).toBe(0)
    const identityFiles = ['/nowhere/id', encrypted, noKey, `${encrypted}.pub`]
    const failure = createTransport().connect({ ...server.target, identityFiles })
    await expect(failure).rejects.toMatchObject({
      code: 'key-file',
      message: expect.stringMatching(
        /no key file \/nowhere\/id; .*encrypted is encrypted.*; .*no-key is not.*; .*has only the public key/,
      ),
    })
    expect(server.attempts).toEqual(['none'])
  })

  it('does not prompt for a passphrase with BatchMode', async () => {
    needsTools('ssh-keygen')
    server = await testServer()
    const locked = join(server.target.identityFiles[0]!, '..', 'locked')
    expect(spawnSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', 'secret', '-f', locked]).status).toBe(0)
    const prompts: string[] = []
    const ask = async (text: string) => {
      prompts.push(text)
      return 'secret'
    }
    const sshArgs = [{ keyword: 'batchmode', words: ['yes'], place: 'test' }]
    const target = { ...server.target, identityFiles: [locked], sshArgs }
    await expect(createTransport({ ask }).connect(target)).rejects.toMatchObject({ code: 'key-file' })
    expect(prompts).toEqual([])
  })
})

function portOf(listening: Server): Promise<number> {
  return new Promise((resolve) =>
    listening.listen(0, '127.0.0.1', () => resolve((listening.address() as { port: number }).port)),
  )
}

describe('connecting', () => {
  it('retries if the server disconnects before authentication', async () => {
    await connect({ dropConnections: 1 })
    expect(server.connections).toBe(2)
  })

  it('gives up after ConnectionAttempts attempts', async () => {
    const sshArgs = [{ keyword: 'connectionattempts', words: ['2'], place: 'test' }]
    await expect(connect({ dropConnections: 9 }, { sshArgs })).rejects.toMatchObject({ code: 'closed' })
    expect(server.connections).toBe(2)
  })

  it('distinguishes a refused connection, a DNS failure and a timeout', async () => {
    server = await testServer()
    const silentServer = createServer()
    const port = await portOf(silentServer)
    const connectErrorCode = (overrides: Partial<Target>): Promise<string> =>
      createTransport()
        .connect({ ...server.target, ...overrides })
        .then(
          () => 'connected',
          ({ code }) => code,
        )
    const codes = await Promise.all([
      connectErrorCode({ port: 1 }),
      connectErrorCode({ address: 'no.such.host.invalid' }),
      connectErrorCode({ port, connectTimeoutMs: 300 }),
    ])
    expect(codes).toEqual(['refused', 'dns', 'timeout'])
    silentServer.close()
  })

  it('waits for a server that is slow to greet', async () => {
    server = await testServer()
    const slow = createServer((clientSocket) => {
      const serverSocket = connectTcp(server.target.port!, '127.0.0.1')
      clientSocket.pipe(serverSocket)
      setTimeout(() => serverSocket.pipe(clientSocket), 1500)
      for (const end of [clientSocket, serverSocket])
        end.on('error', () => {}).on('close', () => [clientSocket, serverSocket].map((one) => one.destroy()))
    })
    const port = await portOf(slow)
    const sshArgs = [{ keyword: 'hostkeyalias', words: ['slow'], place: 'test' }]
    const slowTarget = { ...server.target, port, sshArgs, hostKeyPolicy: 'accept-new' } as const
    const host = await createTransport().connect(slowTarget)
    expect((await exited(host, 'echo in')).stdout).toBe('in\n')
    await host.close()
    slow.close()
  })

  it('stops when it is interrupted', async () => {
    server = await testServer()
    const controller = new AbortController()
    const failure = createTransport().connect(server.target, controller.signal)
    controller.abort()
    await expect(failure).rejects.toMatchObject({ code: 'closed' })
  })
})

describe('a connection', () => {
  it('runs scripts on one channel', async () => {
    const host = await connect()
    const results = await Promise.all(['echo 1', 'echo 2', 'exit 3'].map((body) => exited(host, body)))
    expect(results.map(({ code, stdout }) => [code, stdout])).toEqual([
      [0, '1\n'],
      [0, '2\n'],
      [3, ''],
    ])
    expect(server.executed).toEqual(['exec /bin/sh'])
  })

  it('reports which scripts may have run when it drops, and reruns none', async () => {
    const host = await connect()
    await exited(host, 'true')
    let hasStarted = false
    const onOutput = (): void => {
      hasStarted = true
    }
    const running = host.run({ body: 'echo begun; sleep 5' }, { onOutput })
    await eventually(() => hasStarted)
    server.cut()
    expect(await running).toMatchObject({ kind: 'lost', sent: true })
    expect(await host.run({ body: 'echo again' })).toMatchObject({ kind: 'lost', sent: false })
    expect(await host.upload(Buffer.from('x'), '/tmp/never')).toMatchObject({ kind: 'lost', sent: false })
    expect([server.executed, server.connections]).toEqual([['exec /bin/sh'], 1])
  })

  it('is considered lost when keepalives go unanswered', async () => {
    const host = await connect({}, {}, { keepaliveMs: 300, keepaliveCount: 2 })
    await exited(host, 'true')
    const running = host.run({ body: 'sleep 5' })
    server.blackHole()
    expect(await running).toMatchObject({ kind: 'lost', sent: true, reason: 'the host stopped answering' })
  })

  it('never treats a missing exit status as success', async () => {
    const host = await connect({ noExitStatus: true })
    expect(await host.run({ body: 'kill -9 $$' })).toMatchObject({ kind: 'lost', sent: true })
    const path = join(server.target.identityFiles[0]!, '..', 'upload')
    expect(await host.upload(Buffer.from('x'), path)).toMatchObject({ kind: 'lost', sent: true })
  })

  it('retries unstarted scripts in a new shell', async () => {
    const host = await connect()
    const [killed, next] = await Promise.all([host.run({ body: 'kill -9 $$' }), exited(host, 'echo next')])
    expect(killed).toMatchObject({ kind: 'signalled', signal: 'SIGKILL' })
    expect([next.stdout, server.executed.length]).toEqual(['next\n', 2])
  })

  it.each([10, 1])('uploads where the server allows %i sessions', async (maxSessions) => {
    const host = await connect({ maxSessions })
    await exited(host, 'true')
    const path = join(server.target.identityFiles[0]!, '..', "a file's \n name ")
    const content = Buffer.from(Array.from({ length: 300_000 }, (_, index) => (index * 7) % 256))
    const pieces = Readable.from([content.subarray(0, 1000), content.subarray(1000)])
    expect(await host.upload(pieces, path)).toMatchObject({ kind: 'exited', code: 0 })
    expect(readFileSync(path).equals(content)).toBe(true)
    const { stdout } = await exited(host, { body: 'stat -c %a "$path"', vars: { path } })
    expect(stdout).toBe('600\n')
    const again = await host.upload(Buffer.from('other'), path)
    expect(again).toMatchObject({ kind: 'exited' })
    expect(again.kind === 'exited' && again.code).not.toBe(0)
    expect(readFileSync(path).equals(content)).toBe(true)
  })
})
