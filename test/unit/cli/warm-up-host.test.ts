import { readFileSync } from 'node:fs'
import ssh2 from 'ssh2'
import { expect, it, onTestFinished } from 'vitest'
import { sshKeyPair } from '../../../scripts/bundle/ssh-key-pair.js'
import { openWarmUpHost } from '../../../scripts/bundle/warm-up-host.js'
import { temporaryFolder } from '../../support/playbook.js'

it('accepts only its own key, with a valid signature', async () => {
  const { variables, close } = await openWarmUpHost(temporaryFolder())
  onTestFinished(close)
  const parse = (text: string) => ssh2.utils.parseKey(text) as ssh2.ParsedKey
  const loginKey = () => parse(readFileSync(String(variables.ansible_ssh_private_key_file), 'utf8'))
  const other = parse(sshKeyPair().private)
  const canLogIn = (key: ssh2.ParsedKey) => {
    const client = new ssh2.Client()
    return new Promise((resolve) =>
      client
        .on('ready', () => resolve(true))
        .on('error', () => resolve(false))
        .connect({
          host: '127.0.0.1',
          port: Number(variables.ansible_port),
          username: 'any',
          authHandler: [{ type: 'publickey', username: 'any', key }] as never,
        }),
    ).finally(() => client.end())
  }
  expect(await canLogIn(loginKey())).toBe(true)
  expect(await canLogIn(other)).toBe(false)
  expect(await canLogIn(Object.assign(loginKey(), { sign: other.sign.bind(other) }))).toBe(false)
})
