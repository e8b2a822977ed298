import { execFileSync, spawnSync } from 'node:child_process'
import { renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import ssh2 from 'ssh2'
import { describe, expect, it, onTestFinished } from 'vitest'
import { loadIdentities } from '../../../../../runner/transport/ssh/keys/identities.js'
import { keyFileReader } from '../../../../../runner/transport/ssh/keys/key-files.js'
import { passphrases } from '../../../../../runner/transport/ssh/keys/passphrases.js'
import type { Settings } from '../../../../../runner/transport/ssh/settings.js'
import { temporaryFolder } from '../../../../support/playbook.js'

const hasAgent = spawnSync('sh', ['-c', 'command -v ssh-agent ssh-add ssh-keygen']).status === 0
if (!hasAgent) console.warn('skipped: there is no ssh-agent')
const parseKey = (data: Buffer, passphrase?: string) => ssh2.utils.parseKey(data, passphrase)

/** Starts an ssh-agent and adds three new keys in the order `a`, `b`, `c`. */
function agentWithKeys() {
  const dir = temporaryFolder()
  const agent = join(dir, 'agent')
  const started = execFileSync('ssh-agent', ['-s', '-a', agent], { encoding: 'utf8' })
  const pid = Number(/SSH_AGENT_PID=(\d+)/.exec(started)?.[1])
  onTestFinished(() => void process.kill(pid))
  const env = { ...process.env, SSH_AUTH_SOCK: agent }
  for (const name of ['a', 'b', 'c']) {
    const file = join(dir, name)
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', name, '-f', file])
    execFileSync('ssh-add', ['-q', file], { env, stdio: 'ignore' })
  }
  const offered = async (files: readonly string[], given: boolean, identitiesOnly: boolean) => {
    const settings = {
      methods: ['publickey'],
      agent,
      identities: files.map((name) => ({ file: join(dir, name), given })),
      certificates: [],
      identitiesOnly,
    } as unknown as Settings
    const { identities } = await loadIdentities(
      settings,
      passphrases(undefined, parseKey),
      keyFileReader(parseKey),
    )
    return identities.map(({ label }) => label.replace(`${dir}/`, ''))
  }
  return { dir, offered }
}

describe.skipIf(!hasAgent)('loadIdentities with an agent', () => {
  it('offers an agent key for which only the .pub file exists, as ssh does', async () => {
    const { dir, offered } = agentWithKeys()
    rmSync(join(dir, 'c'))
    expect(await offered(['c'], true, true)).toEqual(['key c'])
    expect(await offered(['c'], false, true)).toEqual(['key c'])
  })

  it("offers a default key before the agent's other keys", async () => {
    const { offered } = agentWithKeys()
    expect(await offered(['c'], false, false)).toEqual(['key c', 'agent key a', 'agent key b'])
  })
})

describe.skipIf(!hasAgent)('a key file', () => {
  it('is parsed once for all hosts, and again after it is replaced', async () => {
    const dir = temporaryFolder()
    const generateKey = (name: string) =>
      execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(dir, name)])
    generateKey('a')
    generateKey('b')
    let parsed = 0
    const read = keyFileReader((data, passphrase) => {
      parsed++
      return parseKey(data, passphrase)
    })
    const first = await read(join(dir, 'a'))
    expect(await read(join(dir, 'a'))).toBe(first)
    expect(parsed).toBe(1)
    renameSync(join(dir, 'b'), join(dir, 'a'))
    expect(await read(join(dir, 'a'))).not.toEqual(first)
    expect(parsed).toBe(2)
  })
})
