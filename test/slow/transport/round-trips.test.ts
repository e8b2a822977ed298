import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type DelayProxy, startDelayProxy } from '../../../scripts/bench/delay-proxy.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'
import { run } from '../../lab/run.js'
import { configFolder } from '../../lab/transport/files.js'

const lab = openLab(ourLabDir())
const host = lab.hosts.find(({ kind }) => kind === 'agent')!
const folder = configFolder(lab)
const remoteDir = '/root/tsp-trips'

// The proxy counts round trips. Its delay is long enough for each request to be sent in full before the reply arrives.
let proxy: DelayProxy
beforeAll(async () => {
  proxy = await startDelayProxy({ host: host.address, port: 22 }, 150)
  await lab.exec(
    host.name,
    `mkdir ${remoteDir} && cd ${remoteDir} && for n in $(seq 0 99); do printf same >same-$n; done`,
    'root',
  )
})
afterAll(async () => {
  await proxy.close()
  await lab.exec(host.name, `rm -rf ${remoteDir}`, 'root')
  folder.remove()
})

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

/** The tolerance for the login, whose number of round trips varies with packet timing. */
const loginTolerance = 3

/** Returns the number of round trips for a run of these tasks, including two initial tasks. */
async function countRoundTrips(tasks: readonly string[]): Promise<number> {
  const key = readFileSync(folder.knownHosts, 'utf8')
    .split('\n')
    .filter((line) => line.startsWith(`${host.address},`))
  const known = folder.write('known', key.map((line) => `*${line.slice(line.indexOf(' '))}\n`).join(''))
  const vars = `ansible_host: 127.0.0.1, ansible_port: ${proxy.port}, ansible_user: root, ansible_ssh_private_key_file: ${lab.dir}/id_ed25519`
  const inventory = folder.write(
    'hosts.yaml',
    `all: { hosts: { far: { ${vars}, ansible_ssh_common_args: "-F none -o UserKnownHostsFile=${known}" } } }\n`,
  )
  const playbook = folder.write(
    'play.yaml',
    [
      '- hosts: all',
      '  gather_facts: false',
      '  tasks:',
      // They connect, and let the prefetch window grow to its full size. A change would shrink it.
      ...numbers(2).map(() => '    - { command: "true", changed_when: false }'),
      ...tasks.map((task) => `    - ${task}`),
      '',
    ].join('\n'),
  )
  const before = proxy.trips()
  const ran = await run(process.execPath, [program, '-i', inventory, playbook], {
    timeoutMs: 200_000,
  })
  expect(ran).toMatchObject({ code: 0 })
  return proxy.trips() - before
}

describe('round trips', { timeout: 240_000 }, () => {
  let baseline: number
  beforeAll(async () => {
    baseline = await countRoundTrips([])
  }, 240_000)

  it('a task without changes needs one round trip', async () => {
    const tasks = numbers(8).flatMap((n) => [
      `copy: { dest: ${remoteDir}/same-${n}, content: same }`,
      `file: { path: ${remoteDir}, state: directory }`,
      'command: "true"',
    ])
    expect(await countRoundTrips(tasks)).toBeLessThanOrEqual(baseline + tasks.length + loginTolerance)
  })

  it('a task with changes needs two round trips', async () => {
    const tasks = numbers(4).flatMap((n) => [
      `copy: { dest: ${remoteDir}/new-${n}, content: new, mode: "0644" }`,
      `lineinfile: { path: ${remoteDir}/lines, create: true, line: line ${n} }`,
      `file: { path: ${remoteDir}/folder-${n}, state: directory, mode: "0755" }`,
    ])
    expect(await countRoundTrips(tasks)).toBeLessThanOrEqual(baseline + 2 * tasks.length + loginTolerance)
  })

  it('consecutive tasks that write different files need one round trip each', async () => {
    const tasks = [
      ...numbers(8).map((n) => `file: { path: ${remoteDir}/new-folder-${n}, state: directory }`),
      ...numbers(8).map((n) => `copy: { dest: ${remoteDir}/other-${n}, content: new, mode: "0644" }`),
    ]
    // The prefetch adds one round trip.
    expect(await countRoundTrips(tasks)).toBeLessThanOrEqual(baseline + tasks.length + 1 + loginTolerance)
  })

  it('a loop of 100 items without changes needs one round trip', async () => {
    const loop = `{ copy: { dest: "${remoteDir}/same-<%= item %>", content: same }, loop: [${numbers(100).join(', ')}] }`
    expect(await countRoundTrips([loop, loop, loop, loop, loop])).toBeLessThanOrEqual(
      baseline + 5 + loginTolerance,
    )
  })

  it('a loop that writes files needs one round trip per item', async () => {
    const loop = `{ copy: { dest: "${remoteDir}/looped-<%= item %>", content: new }, loop: [${numbers(12).join(', ')}] }`
    expect(await countRoundTrips([loop])).toBeLessThanOrEqual(baseline + 1 + 12 + loginTolerance)
  })
})
