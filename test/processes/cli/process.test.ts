import { spawnSync } from 'node:child_process'
import { truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { temporaryFolder } from '../../support/playbook.js'
import { program, type StartedProgram, startProgram } from '../../support/program.js'
import { inventoryOf, type TestServer, testServer } from '../../support/ssh-server.js'

/** A generous timeout: these tests only check that a run exits, and a process may start slowly on a busy machine. */
const timeout = 120_000

/** Starts tsplay in a separate process. The host is local unless `files` overrides the inventory. */
async function start(
  tasks: string,
  files: Readonly<Record<string, string>> = {},
  args: readonly string[] = [],
): Promise<StartedProgram> {
  const cwd = temporaryFolder({
    'inventory.yaml': 'all: { hosts: { h1: { ansible_connection: local } } }\n',
    'play.yaml': `- hosts: all\n  gather_facts: false\n  tasks:\n${tasks}`,
    ...files,
  })
  return startProgram(['-i', 'inventory.yaml', '--output', 'plain', ...args, 'play.yaml'], { cwd })
}

it('finishes with a warning if the journal directory cannot be created', async () => {
  const { child, ended, text } = await start('    - ping:\n', {}, ['--journal', '/proc/tsplay/journal'])
  const timedOut = sleep(60_000, 'still runs', { ref: false })
  const end = await Promise.race([ended, timedOut])
  child.kill('SIGKILL')
  expect(end, text()).toBe(0)
  expect(text()).toContain(
    "the journal of this run cannot be written: ENOENT: no such file or directory, mkdir '/proc/tsplay'",
  )
})

it('suggests rerunning a shipped playbook instead of resuming it', async () => {
  const host = '{ ansible_host: 127.0.0.1, ansible_port: 1 }'
  const cwd = temporaryFolder({ 'inventory.yaml': `server: { hosts: { s1: ${host} } }\n` })
  const args = [
    '-i',
    'inventory.yaml',
    '--output',
    'plain',
    '--timeout',
    '1',
    '--journal',
    'journal',
    'cluster.yaml',
  ]
  const { ended, text } = await startProgram(args, { cwd })
  expect(await ended, text()).toBe(4)
  expect(text()).toMatch(/^to try again: tsplay .* cluster\.yaml$/m)
})

it('exits while a background process of a task is still running', async () => {
  const { ended, text } = await start(`    - shell: sleep 600 >/dev/null 2>&1 &
    - command: 'false'
`)
  expect(await ended, text()).toBe(2)
})

it('prints no Node.js warning when many hosts are waiting', async () => {
  const hosts = Array.from({ length: 11 }, (_, index) => [`h${index}`, { ansible_connection: 'local' }])
  const inventory = JSON.stringify({ all: { hosts: Object.fromEntries(hosts) } })
  const { ended, text } = await start("    - { command: 'sleep 0.5', async: 60, poll: 0.3 }\n", {
    'inventory.yaml': inventory,
  })
  expect(await ended, text()).toBe(0)
  expect(text()).not.toContain('Warning')
})

it.each([
  ['SIGTERM', 'terminated'],
  ['SIGHUP', 'the terminal was closed'],
  ['SIGINT', 'interrupted'],
] as const)('%s runs the always section, then exits', async (signal, expected) => {
  // SIGTERM aborts the running task; the other signals let it finish.
  const last = signal === 'SIGTERM' ? 'sleep 600' : 'until [ -e go ]; do sleep 0.1; done'
  const cwd = temporaryFolder()
  const { child, ended, text } = await start(`    - block:
        - debug: { msg: here }
        - shell: { cmd: "${last}", chdir: "${cwd}" }
      always:
        - debug: { msg: always }
`)
  await expect.poll(text, { timeout }).toContain('here')
  child.kill(signal)
  await expect.poll(text, { timeout }).toContain(expected)
  writeFileSync(join(cwd, 'go'), '')
  expect(await ended, text()).toBe(130)
  expect(text()).toContain('always')
})

async function server(): Promise<TestServer> {
  const started = await testServer()
  onTestFinished(() => started.close())
  return started
}

it.each([
  ['a directory', 'copy: { src: tree, dest: target }'],
  ['a large file', 'copy: { src: small, dest: large }'],
])('exits after a failed task even if the next task has prefetched %s', async (_, next) => {
  const host = await server()
  const dir = dirWithLargeFile()
  const tree = Array.from({ length: 200 }, (_, index) => [`tree/${index}`, 'text'])
  const { ended, text } = await start(
    `    - file: { path: /proc/none, state: directory }\n    - ${next.replace('dest: ', `dest: ${dir}/`)}\n`,
    { 'inventory.yaml': inventoryOf(host.target), small: 'text', ...Object.fromEntries(tree) },
  )
  expect(await ended, text()).toBe(2)
})

it('reconnects and exits if the connection is lost during several read-only tasks', async () => {
  const host = await server()
  const path = join(dirWithLargeFile(), 'large')
  const reads = [
    `stat: { path: ${path} }`,
    'slurp: { src: /etc/passwd }',
    'file: { path: /etc, state: directory }',
  ]
  const { ended, text } = await start([...reads, ...reads].map((task) => `    - ${task}\n`).join(''), {
    'inventory.yaml': inventoryOf(host.target),
  })
  await expect.poll(() => host.executed.length, { timeout, interval: 5 }).toBeGreaterThan(0)
  await sleep(100)
  host.cut()
  expect(await ended, text()).toBe(0)
  expect(host.connections).toBe(2)
})

/** Creates a directory with a file large enough that reading it takes noticeable time. */
function dirWithLargeFile(): string {
  const dir = temporaryFolder({ large: '', 'target/.keep': '' })
  truncateSync(join(dir, 'large'), 300 * 1024 * 1024)
  return dir
}

it('refuses an older Node.js before it reads anything', async () => {
  const older = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.1.0' })`
  const words = ['--import', older, await program(), 'missing.yaml']
  expect(spawnSync(process.execPath, words, { encoding: 'utf8' })).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/^error: tsplay needs Node\.js 26 or newer, but .*\n$/),
  })
})

it('runs under a uid without a passwd entry, and without HOME', async ({ skip }) => {
  const unknownUserFlags = ['--user', '--map-user=54321']
  skip(spawnSync('unshare', [...unknownUserFlags, 'true']).status !== 0, 'no user namespaces')
  const words = [process.execPath, await program(), 'all', '-i', 'h:1,', '-m', 'ping']
  words.push('--journal=none', '-e', 'ansible_host=127.0.0.1')
  const env = { PATH: process.env.PATH }
  const { status, stdout, stderr } = spawnSync('unshare', [...unknownUserFlags, ...words], {
    env,
    encoding: 'utf8',
  })
  expect([status, stderr, stdout]).toEqual([4, '', expect.stringContaining('port 1 refused the connection')])
})
