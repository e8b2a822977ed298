import { existsSync, rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { eventually } from '../../support/shells.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { run } from '../run.js'
import { configFolder } from './files.js'

const lab = openLab(ourLabDir())
const host = lab.hosts.filter(({ kind }) => kind === 'agent').at(-1)!
const folder = configFolder(lab)
const startMarker = `${folder.home}/begun`

/** Runs a playbook with wait_for_connection through the CLI. The playbook creates the file `begun` just before it waits. */
function wait(args: string, extraSshArgs = '') {
  const vars = `ansible_host: ${host.address}, ansible_user: debian, ansible_ssh_private_key_file: ${lab.dir}/id_ed25519`
  const knownHostsArgs = `-F none -o UserKnownHostsFile=${folder.knownHosts}`
  const inventory = folder.write(
    'hosts.yaml',
    `all: { hosts: { box: { ${vars}, ansible_ssh_common_args: "${knownHostsArgs} ${extraSshArgs}" } } }\n`,
  )
  const playbook = folder.write(
    'play.yaml',
    `- hosts: all\n  gather_facts: false\n  tasks:\n    - { command: touch ${startMarker}, delegate_to: localhost }\n    - { name: boot, wait_for_connection: { ${args} }, register: waited }\n` +
      '    - { name: then, command: uptime, changed_when: false }\n    - debug: { msg: "waited <%= waited.elapsed >= 1 %>" }\n',
  )
  const argv = [program, '-i', inventory, playbook, '-vv']
  return run(process.execPath, argv, { timeoutMs: 200_000 })
}

beforeAll(() => lab.cut(host.name))
afterAll(async () => {
  await lab.boot(host.name)
  folder.remove()
})

describe('wait_for_connection on a host without an earlier connection', () => {
  it('fails at its own timeout if the host stays down, regardless of ConnectTimeout', async () => {
    const ran = await wait('timeout: 3, connect_timeout: 1, sleep: 0', '-o ConnectTimeout=50')
    expect(ran.stdout).toContain('the host was not back after 3 s')
    expect(ran.stdout).toContain('failed=1')
    expect(ran.code).toBe(2)
  })

  it('waits while the host boots, and then continues the play', { timeout: 240_000 }, async () => {
    rmSync(startMarker, { force: true })
    const running = wait('timeout: 150, connect_timeout: 10, sleep: 0')
    await eventually(() => existsSync(startMarker))
    await sleep(3000)
    await lab.boot(host.name)
    const ran = await running
    expect(ran.stdout).toContain('waited true')
    expect(ran.code).toBe(0)
  })

  it('fails without waiting if the host key is unknown', async () => {
    const ran = await wait('timeout: 60', '-o HostKeyAlias=nobody')
    expect(ran.stdout).toContain('is not known')
    expect(ran.code).toBe(4)
  })
})
