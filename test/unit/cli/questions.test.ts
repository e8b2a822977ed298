import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { hostKeyQuestion } from '../../../runner/app/questions/host-keys.js'
import { runApp } from '../../../runner/app/run.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { findPlaybookCommand } from '../../../runner/cli/find-command.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { createTransport } from '../../../runner/transport/index.js'
import { ConnectError } from '../../../runner/transport/transport.js'
import { sshKeyPair } from '../../../scripts/bundle/ssh-key-pair.js'
import { temporaryFolder } from '../../support/playbook.js'
import { type TestServer, testServer } from '../../support/ssh-server.js'

let servers: TestServer[]
beforeAll(async () => {
  const first = await testServer()
  servers = [first, await testServer(), await testServer({ forwardsTo: first.target.port! })]
})
afterAll(() => Promise.all(servers.map((server) => server.close())))

async function run(line: string, { answer = 'yes', config = '', files = {}, canAsk = true } = {}) {
  const cwd = temporaryFolder({
    'start.yaml': '- { hosts: all, gather_facts: false, tasks: [ping: ] }',
    known: '',
    ...files,
  })
  const key = servers[0]!.target.identityFiles[0]
  writeFileSync(
    join(cwd, 'config'),
    `UserKnownHostsFile ${cwd}/known\nIdentityFile ${key}\nIdentityAgent none\n${config}\n`,
    { mode: 0o600 },
  )
  const hosts = servers.map(({ target }, at) => `h${at} ansible_host=127.0.0.1 ansible_port=${target.port}\n`)
  writeFileSync(join(cwd, 'hosts'), hosts.join(''))
  const argv = [...line.split(' '), '-i', join(cwd, 'hosts'), `--ssh-common-args=-F ${cwd}/config`]
  const found = findPlaybookCommand(argv, cwd)
  const options = found ? playbookRun(found.command, found.rest, cwd).options : parseOptions(argv)
  const questions: string[] = []
  const ask = async (text: string) => (questions.push(text) ? answer : '')
  const [stream, { signal }] = [{ write: () => true }, new AbortController()]
  const context = { stdout: stream, stderr: stream, colour: false, cwd, stop: signal, abort: signal }
  const code = await runApp(options, { ...context, ask, canAsk, interrupt: () => undefined })
  return { code, questions, keys: readFileSync(join(cwd, 'known'), 'utf8').split('\n').length - 1 }
}

it.each(['start', 'start --forks 1'])(
  'tsplay %s asks once for all unknown keys, and saves them',
  async (line) => {
    const questions = [expect.stringMatching(/(?:h\d .*\s+ssh-ed25519 SHA256:\S{43}\s+){3}Trust/)]
    expect(await run(line)).toEqual({ code: 0, questions, keys: 3 })
  },
)

it('does not log in without a yes', async () => {
  const attempts = () => servers.map((server) => server.attempts.length)
  const before = attempts()
  expect(await run('start --forks 1', { answer: 'y' })).toEqual({
    code: 4,
    questions: [expect.any(String)],
    keys: 0,
  })
  expect(attempts()).toEqual(before)
})

it('asks for a jump host, and then for the host behind it', async () => {
  const config = `Host jump\nHostName 127.0.0.1\nPort ${servers[2]!.target.port}\nHost 127.0.0.1\nProxyJump jump`
  const questions = ['jump', 'h0'].map((name) => expect.stringContaining(name))
  expect(await run('start -l h0', { config })).toEqual({ code: 0, questions, keys: 2 })
})

it.each([
  ['start --yes', {}],
  ['start.yaml', {}],
  ['start', { canAsk: false }],
  ['start --host-key-checking strict', {}],
  ['start -e ansible_host_key_checking=true', {}],
  ['start', { config: 'StrictHostKeyChecking yes' }],
  ['start', { config: 'BatchMode yes' }],
  ['start', { files: { 'ansible.cfg': '[defaults]\nhost_key_checking = true\n' } }],
])('tsplay %s with %j does not ask', async (line, setup) => {
  expect(await run(line, setup)).toEqual({ code: 4, questions: [], keys: 0 })
})

it('a changed key is no question', async () => {
  const known = `[127.0.0.1]:* ${sshKeyPair().public}\n`
  expect(await run('start', { files: { known } })).toEqual({ code: 4, questions: [], keys: 1 })
})

it('refuses a key that is not the one of the question', async () => {
  const known = join(temporaryFolder({ known: '' }), 'known')
  const target = { ...servers[0]!.target, hostKeyPolicy: undefined, knownHostsFiles: [known] }
  const shown = { host: 'h0', name: `[127.0.0.1]:${target.port}`, fingerprint: 'ssh-ed25519 SHA256:other' }
  const answers = ['yes', 'yes']
  const open = hostKeyQuestion({ ask: async () => answers.pop()!, upcoming: () => [] })
  const connection = open(target, (each) =>
    each.acceptedHostKeys
      ? createTransport().connect(each)
      : Promise.reject(new ConnectError('host-key-unknown', '', '', shown)),
  )
  await expect(connection).rejects.toThrow('is not known')
  expect([answers, readFileSync(known, 'utf8')]).toEqual([['yes'], ''])
})
