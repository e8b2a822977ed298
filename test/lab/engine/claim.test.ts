import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { afterAll, describe, expect, it } from 'vitest'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { run, waitFor } from '../run.js'
import { configFolder } from '../transport/files.js'

const lab = openLab(ourLabDir())
const folder = configFolder(lab)
afterAll(() => folder.remove())

/** Appends a marker on two hosts. The first run then blocks until /run/claim-go exists. */
const playbook = folder.write(
  'claim.yaml',
  `- hosts: server-1,agent-1
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - command: cat /etc/hostname
      changed_when: false
    - shell: |
        echo <%= who %> >>/run/claim-test
        while [ <%= who %> = first ] && [ ! -e /run/claim-go ]; do sleep 0.1; done
`,
)
const argv = (runLabel: string, ...args: readonly string[]) => [
  ...[program, '-i', `${lab.dir}/inventory.yaml`, playbook],
  ...['-e', `who=${runLabel}`, ...args],
]
// The timeout is generous because some runs wait for a lock.
const runOptions = { timeoutMs: 240_000 }
const play = (runLabel: string, ...args: readonly string[]) =>
  run(process.execPath, argv(runLabel, ...args), runOptions)
const readMarks = async (name: string) => (await lab.exec(name, 'sudo cat /run/claim-test')).stdout

it('locks hosts against a second run, and releases them when the first is killed', async () => {
  const first = spawn(process.execPath, argv('first'), { stdio: 'ignore' })
  const ended = once(first, 'exit')
  const hosts = ['server-1', 'agent-1']
  const allHostsMarked = async () =>
    (await Promise.all(hosts.map(readMarks))).every((text) => text === 'first\n')
  expect(await waitFor(allHostsMarked, 60_000, 300)).toBe(true)
  const [second, dry] = await Promise.all([play('second', '--lock-wait', '1', '-v'), play('dry', '--check')])
  expect(second.stdout).toMatch(
    new RegExp(`the host is locked by another run: \\S+, pid ${first.pid}, since 2\\S+Z: \\S+claim.yaml`),
  )
  expect(second.stdout).toContain('--lock-wait')
  expect([second.code, dry.code]).toEqual([5, 0])
  expect(second.stdout).toMatch(/^agent-1 +: ok=1 .* unreachable=0 .* ignored=0 +locked=1$/m)
  expect(second.stdout).toMatch(/command\s+ok=2/)
  first.kill('SIGKILL')
  await ended
  // The killed run's script is still running on the hosts, so the next run waits for it.
  const third = play('third', '--lock-wait', '60')
  await Promise.all(hosts.map((name) => lab.exec(name, 'sudo touch /run/claim-go')))
  expect(await third).toMatchObject({ code: 0 })
  expect(await Promise.all(hosts.map(readMarks))).toEqual(['first\nthird\n', 'first\nthird\n'])
  await Promise.all(hosts.map((name) => lab.exec(name, 'sudo rm /run/claim-go /run/claim-test')))
})

it('warns once about a host that cannot be locked, and still changes it', async () => {
  const unlocked = folder.write(
    'unlocked.yaml',
    `- hosts: server-1,agent-1
  gather_facts: false
  tasks:
    - { command: id -un, become_user: nobody, changed_when: false }
    - command: echo <%= inventory_hostname %>
      become_user: "<%= inventory_hostname === 'agent-1' ? 'nobody' : 'root' %>"
      loop: [1, 2]
`,
  )
  await lab.exec('server-1', 'sudo mv /usr/bin/flock /usr/bin/flock.away')
  try {
    const { code, stdout } = await run(process.execPath, [
      ...[program, '-i', `${lab.dir}/inventory.yaml`, '--output', 'plain', unlocked],
    ])
    const warnings = stdout.split('\n').filter((line) => line.startsWith('warning: '))
    const warning = (host: string, why: string) => `warning: ${host}: not locked against other runs: ${why}`
    expect(warnings.sort()).toEqual([warning('server-1', 'it has no flock')])
    const lockFile = await lab.exec('agent-1', 'cat /tmp/.tsplay-$(id -u nobody)/.tsplay.lock', 'root')
    expect(lockFile.stdout).toContain(unlocked)
    expect(code).toBe(0)
  } finally {
    await lab.exec('server-1', 'sudo mv /usr/bin/flock.away /usr/bin/flock')
  }
})

/** Leaves a stale lock on `host`: kills a run while its packets are dropped, so the host never sees the disconnect. */
async function leaveStaleLock(host: string, other: string): Promise<void> {
  const path = folder.write(
    `left-${host}.yaml`,
    `- hosts: ${host}
  gather_facts: false
  tasks: [{ command: 'true' }]
- hosts: ${other}
  gather_facts: false
  tasks: [{ command: sleep 300 }]
`,
  )
  await lab.install(host, 'iptables')
  const args = [program, '-i', `${lab.dir}/inventory.yaml`, path]
  const child = spawn(process.execPath, args, { stdio: 'ignore' })
  const isSleeping = async () => (await lab.exec(other, 'pgrep -fx "sleep 300"')).code === 0
  expect(await waitFor(isSleeping, 60_000, 300)).toBe(true)
  const lockLine = (await lab.exec(host, 'tail -n 1 /run/.tsplay.lock', 'root')).stdout.trim()
  const shell = lockLine.split(' ').at(-1)
  const connection = await lab.exec(
    host,
    `p=${shell}; until c=$(tr '\\0' '\\n' </proc/$p/environ | grep ^SSH_CONNECTION=); do p=$(sed -n 's/^PPid:[[:space:]]*//p' /proc/$p/status); done; echo "$c"`,
    'root',
  )
  const port = connection.stdout.trim().split(' ')[1]
  const drop = `iptables -I INPUT -p tcp --sport ${port} -j DROP; iptables -I OUTPUT -p tcp --dport ${port} -j DROP`
  expect(await lab.exec(host, drop, 'root')).toMatchObject({ code: 0 })
  child.kill('SIGKILL')
  await once(child, 'exit')
  await lab.exec(other, 'pkill -fx "sleep 300"', 'root')
}

const writeChangePlaybook = (host: string) =>
  folder.write(
    `change-${host}.yaml`,
    `- hosts: ${host}\n  gather_facts: false\n  tasks: [{ command: 'true' }]\n`,
  )
const inventory = ['-i', `${lab.dir}/inventory.yaml`]
const tsplay = (...args: readonly string[]) => run(process.execPath, [program, ...args], runOptions)

// Each test waits for almost a minute, so they run concurrently on separate hosts.
describe.concurrent('a stale host lock', () => {
  it('is released by the next run on the same machine', async () => {
    await leaveStaleLock('server-1', 'agent-1')
    const next = await tsplay(...inventory, writeChangePlaybook('server-1'))
    expect(next.code, next.stdout).toBe(0)
  })

  it('is released by tsplay unlock if its holder is an idle connection from another machine', async () => {
    const host = 'server-2'
    await leaveStaleLock(host, 'agent-2')
    // Rewrite the file in place: sed -i would create a new file, which is not locked.
    const fakeOtherController =
      'line=$(sed "2s/^[0-9a-f]*/0123456789abcdef/" /run/.tsplay.lock) && echo "$line" >/run/.tsplay.lock'
    expect(await lab.exec(host, fakeOtherController, 'root')).toMatchObject({ code: 0 })
    const change = writeChangePlaybook(host)
    const locked = await tsplay(...inventory, '--lock-wait', '1', change)
    expect([locked.code, locked.stdout]).toEqual([5, expect.stringContaining('tsplay unlock HOST')])
    const earlyUnlock = await tsplay('unlock', ...inventory, host)
    expect([earlyUnlock.code, earlyUnlock.stdout]).toEqual([
      2,
      expect.stringContaining('it is still connected'),
    ])
    const tryUnlock = async () => (await tsplay('unlock', ...inventory, host)).code === 0
    expect(await waitFor(tryUnlock, 90_000, 3000)).toBe(true)
    expect((await tsplay(...inventory, '--lock-wait', '1', change)).code).toBe(0)
  })
})
