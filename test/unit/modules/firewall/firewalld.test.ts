import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { firewalld } from '../../../../runner/modules/firewall/firewalld.js'
import { localController, runModule, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { temporaryFolder } from '../../../support/playbook.js'

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
})

/** Runs the module in check mode with a stub of firewall-cmd. Returns the change and the calls to the stub. */
async function runInCheckMode(shell: (typeof available)[number], stubBody: string, args: object) {
  const dir = temporaryFolder()
  const path = join(dir, 'firewall-cmd')
  const calls = join(dir, 'calls')
  writeFileSync(path, `#!/bin/sh\necho "$*" >>${calls}\n${stubBody}\n`, { mode: 0o755 })
  writeFileSync(calls, '')
  const host = localHost(shell.argv, { ...shell.env, PATH: `${dir}:${shell.env.PATH}:/usr/bin:/bin` })
  const { change } = await runModule(firewalld, args, { host, controller: localController(dir) }, false)
  return { change, calls: readFileSync(calls, 'utf8').trimEnd().split('\n') }
}

const port = { zone: 'public', port: '6443/tcp', state: 'enabled' }
const zone = { zone: 'lab', state: 'present', permanent: true }

test.each(available)(
  'queries the permanent and the runtime configuration once each, under $name',
  async (shell) => {
    const both = { ...port, permanent: true, immediate: true }
    const result = await runInCheckMode(shell, 'case $1 in --permanent) exit 0 ;; *) exit 1 ;; esac', both)
    expect(result.change?.summary).toEqual(['enable port 6443/tcp (runtime)'])
    expect(result.calls).toEqual([
      '--permanent --zone=public --query-port=6443/tcp',
      '--zone=public --query-port=6443/tcp',
    ])
    expect((await runInCheckMode(shell, 'echo block lab public', zone)).change).toBeUndefined()
    expect((await runInCheckMode(shell, 'echo block public', zone)).change?.summary).toEqual([
      'enable zone lab (permanent)',
    ])
  },
)

test.each(available)('detects a stopped firewalld from the first query, under $name', async (shell) => {
  for (const args of [port, zone]) {
    const { change, calls } = await runInCheckMode(shell, 'echo FirewallD is not running >&2; exit 252', args)
    expect(change?.requires).toEqual(['unit:firewalld.service'])
    expect(calls).toHaveLength(1)
  }
})

test.each(available)('throws on any other failure of firewall-cmd, under $name', async (shell) => {
  for (const args of [port, zone])
    await expect(runInCheckMode(shell, 'echo INVALID_ZONE >&2; exit 112', args)).rejects.toThrow(
      'INVALID_ZONE',
    )
})
