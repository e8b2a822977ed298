import { once } from 'node:events'
import { join } from 'node:path'
import type { AuthContext, AuthenticationType } from 'ssh2'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Secret } from '../../../../runner/secrets/secret.js'
import { createTransport } from '../../../../runner/transport/index.js'
import type { Target } from '../../../../runner/transport/transport.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { startProgram } from '../../../support/program.js'
import {
  type Faults,
  inventoryOf,
  sendBanner,
  type TestServer,
  testServer,
} from '../../../support/ssh-server.js'

async function start(faults: Faults): Promise<TestServer> {
  const server = await testServer(faults)
  onTestFinished(() => server.close())
  return server
}

/** Creates a transport without default keys. */
function newTransport(warn?: (text: string) => void) {
  const transport = createTransport({ home: temporaryFolder(), warn })
  onTestFinished(() => transport.close?.())
  return transport
}

const option = (keyword: string, word: string) => ({ keyword, words: [word], place: 'test' })
const noAgent = option('identityagent', 'none')
const noKey = { identityFiles: [] }
const password = new Secret('pa ss')

async function logIn(server: TestServer, overrides: Partial<Target> = {}): Promise<void> {
  await (await newTransport().connect({ ...server.target, sshArgs: [noAgent], ...overrides })).close()
}

/** Returns the options that reach a server through a jump host, which has no key unless `lines` give it one. */
function through({ target }: TestServer, ...lines: string[]): Partial<Target> {
  const config = [`UserKnownHostsFile ${target.knownHostsFiles[0]}`, 'IdentityAgent none', ...lines]
  return {
    configFile: join(temporaryFolder({ config: config.join('\n') }), 'config'),
    sshArgs: [option('proxyjump', `127.0.0.1:${target.port}`)],
  }
}

/** A server that requires these methods in order. */
function factors(...methods: AuthenticationType[]): Faults {
  return {
    onLogin(context) {
      const isRight = context.method === methods[0]
      if (isRight) methods.shift()
      if (methods.length === 0) context.accept()
      else context.reject(methods.slice(0, 1), isRight)
    },
  }
}

describe('a server that needs no credentials', () => {
  it.each<[string, Partial<Target>]>([
    ['no key', noKey],
    ['a key and a password, which it does not get', { password }],
    ['a missing key file', { identityFiles: ['/nowhere/id'] }],
  ])('accepts a login with %s', async (_name, overrides) => {
    const server = await start(factors('none'))
    await logIn(server, overrides)
    expect(server.attempts).toEqual(['none'])
  })

  it('works as a jump host', async () => {
    const server = await start({})
    const jump = await start({ ...factors('none'), forwardsTo: server.target.port! })
    await logIn(server, through(jump))
    expect([jump.attempts, server.attempts]).toEqual([['none'], ['none', 'publickey']])
  })
})

it('offers the key if the server requires it after the password', async () => {
  const server = await start(factors('password', 'publickey'))
  await logIn(server, { password })
  expect(server.attempts).toEqual(['none', 'password pa ss', 'publickey'])
})

describe('a banner', () => {
  const url = 'https://login.example/a/1'

  it.each(['plain', 'tty'])('is shown while the login waits, with --output %s', async (output) => {
    let waiting: AuthContext | undefined
    const { target } = await start({
      onLogin(context, client) {
        if (waiting) return context.accept()
        sendBanner(client, `# To authenticate, visit: ${url}\u001b]0;title\u0007\r\n`)
        waiting = context
      },
    })
    const cwd = temporaryFolder({
      'hosts.yaml': inventoryOf(target),
      'play.yaml': '- { hosts: all, gather_facts: false, tasks: [ping: ] }',
    })
    const run = await startProgram(['-i', 'hosts.yaml', 'play.yaml', '--check', '--output', output], { cwd })
    onTestFinished(() => void run.child.kill())
    await expect
      .poll(run.text, { timeout: 100_000 })
      .toContain(`the login to s is waiting; the server says: # To authenticate, visit: ${url}\n`)
    waiting!.reject(['publickey'])
    expect(await run.closed, run.text()).toBe(0)
  })

  it.each<[string, NonNullable<Faults['onLogin']>]>([
    ['closes the connection', (_context, client) => client.end()],
    ['rejects the login', (context) => context.reject([])],
  ])('is part of the error if the server %s', async (_name, refuse) => {
    const server = await start({
      onLogin(context, client) {
        sendBanner(client, 'access\r\ndenied\r\n')
        refuse(context, client)
      },
    })
    await expect(logIn(server)).rejects.toMatchObject({
      code: 'auth',
      message: expect.stringMatching(/login as debian.*; the server says: access denied$/),
    })
    expect(server.connections).toBe(1)
  })

  it('of a jump host is shown, and its login ends with the run', async () => {
    let closed: Promise<unknown> | undefined
    const jump = await start({
      onLogin(_context, client) {
        closed = once(client, 'close')
        sendBanner(client, url)
      },
    })
    const warnings: string[] = []
    const transport = newTransport((text) => warnings.push(text))
    const error = transport.connect({ ...jump.target, ...through(jump) }).catch((thrown) => thrown)
    await expect.poll(() => warnings).toEqual([`the login to 127.0.0.1 is waiting; the server says: ${url}`])
    await transport.close?.()
    expect(await error).toMatchObject({ code: 'closed' })
    await closed
  })
})

describe('a failed login names the remedy', () => {
  const setKey = 'set a key (ansible_ssh_private_key_file), or add one to an agent (ssh-add)'
  const setPassword = 'set a password (ansible_password, or -k)'

  it.each<[string, Faults, Partial<Target>, RegExp, string]>([
    [
      'no credentials',
      { methods: ['publickey', 'password', 'keyboard-interactive'] },
      noKey,
      /requires publickey or password or keyboard-interactive$/,
      `${setKey}; or ${setPassword}`,
    ],
    ['a key instead of a password', { methods: ['password'] }, {}, /requires password$/, setPassword],
    ['a password instead of a key', {}, { ...noKey, password }, /requires publickey$/, setKey],
    [
      'a wrong key',
      { refuseAll: true },
      {},
      /rejected key \S+$/,
      'check the user (ansible_user), the key (ansible_ssh_private_key_file) and ~/.ssh/authorized_keys on the host',
    ],
    [
      'a wrong password',
      { methods: ['password', 'keyboard-interactive'], refuseAll: true },
      { password },
      /rejected password$/,
      'check the user (ansible_user) and the password',
    ],
    [
      'a second factor',
      factors('publickey', 'keyboard-interactive'),
      {},
      /accepted key \S+, but also requires keyboard-interactive$/,
      `${setPassword}; tsplay cannot ask for a one-time code`,
    ],
    [
      'a method that is turned off',
      {},
      { sshArgs: [option('pubkeyauthentication', 'no')] },
      /requires publickey$/,
      'allow publickey in your SSH options, which turn it off',
    ],
    [
      'an unsupported method',
      factors('hostbased'),
      {},
      /requires hostbased$/,
      "tsplay has no login method that the server accepts: check the user and the server's access rules",
    ],
  ])('for %s', async (_name, faults, overrides, message, hint) => {
    await expect(logIn(await start(faults), overrides)).rejects.toMatchObject({
      code: 'auth',
      message: expect.stringMatching(message),
      hint,
    })
  })

  it.each<[string, Faults, string[], string]>([
    ['has no key', {}, [], 'set a key (IdentityFile for the jump host in ~/.ssh/config), or add one'],
    ['has a missing key file', {}, ['IdentityFile /nowhere/id'], 'check IdentityFile for the jump host'],
    ['requires a password', { methods: ['password'] }, [], 'tsplay sends it no password'],
  ])('for a jump host that %s', async (_name, faults, lines, hint) => {
    const jump = await start(faults)
    await expect(logIn(jump, { ...through(jump, ...lines), password })).rejects.toMatchObject({
      message: expect.stringMatching(/^jump host 127\.0\.0\.1: /),
      hint: expect.stringContaining(hint),
    })
    expect(jump.attempts).toEqual(['none'])
  })
})
