import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { issue } from '../k3s/src/pki/issue.js'
import {
  awaitStatus,
  folder,
  localFile,
  notReady,
  pidsOf,
  run,
  serverDir,
  sh,
  succeed,
  withFaults,
} from './cluster.js'

const cannotStart = { start: { mode: 'fail', message: 'write token: no space left on device' } }
const token = () => sh('server-1', `cat ${serverDir}/token`)
const config = '/etc/rancher/k3s/config.yaml'

/** A server has the token. An agent has its own, with the same hash of the CA. */
async function expectToken(host: string): Promise<void> {
  const text = await token()
  const wanted = host.startsWith('server') ? text : `${text.split('::')[0]}::[a-z0-9]{6}\\.[a-z0-9]{16}`
  expect(await sh(host, `cat ${config}`)).toMatch(new RegExp(`^token: ${wanted}$`, 'm'))
}

/** Gives the agents the token of the servers, as in the clusters of tsplay 0.8.0. */
async function shareToken(): Promise<void> {
  for (const host of ['agent-1', 'agent-2'])
    await sh(host, `sed -i 's/^token: .*/token: ${await token()}/' ${config}`)
}

/** Returns a directory with a new server CA that the current one has signed. */
export async function newCa(): Promise<string> {
  const read = async (suffix: string) =>
    `${await sh('server-1', `cat ${serverDir}/tls/server-ca.${suffix}`)}\n`
  const root = { cert: await read('crt'), key: await read('key') }
  const { cert, key } = issue({ commonName: 'next', ca: root, isCa: true, days: 300 })
  localFile('ca/server-ca.key', key)
  return dirname(localFile('ca/server-ca.crt', cert + root.cert))
}

export function brokenAgent(): void {
  it('the healthy agent restarts with a token of its own, and a second run finishes', async () => {
    await shareToken()
    const vars = { save_token: join(folder, 'token') }
    const old = await token()
    const before = await pidsOf('agent-2')
    await withFaults('agent-1', cannotStart, async () => {
      await sh('agent-1', 'systemctl stop k3s-agent')
      expect((await run('token', { vars })).code).toBe(2)
    })
    const next = await token()
    expect(next).not.toBe(old)
    expect(next).toContain(readFileSync(vars.save_token, 'utf8').trim())
    await expectToken('agent-2')
    expect(await pidsOf('agent-2')).not.toEqual(before)
    await succeed('token', { vars })
    expect(await token()).toBe(next)
    await awaitStatus('agent-1', 'Ready')
  })

  it('an agent that fails only at its restart leaves no other with the old hash of the CA', async () => {
    const vars = { ca_dir: await newCa() }
    const old = await token()
    await withFaults('agent-1', cannotStart, async () =>
      expect((await run('certificates', { vars })).code).toBe(2),
    )
    expect(await token()).not.toBe(old)
    await expectToken('agent-2')
    // The agent loads the new CA by itself, but has not passed its wait.
    await withFaults('agent-1', notReady, async () => {
      await sh('agent-1', 'systemctl restart k3s-agent')
      const { stats } = await run('certificates', { vars, hostVars: { 'agent-1': { k3s_ready_timeout: 1 } } })
      expect(stats['agent-1']!.failed).toBe(1)
    })
    await succeed('certificates', { vars })
  })

  it('a server that fails at its restart leaves no node with the old token', async () => {
    await shareToken()
    const old = await token()
    await withFaults('server-1', cannotStart, async () => expect((await run('token')).code).toBe(2))
    expect(await token()).not.toBe(old)
    for (const host of ['server-2', 'server-3', 'agent-1', 'agent-2']) await expectToken(host)
  })
}
