import { createHash } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isSlow } from '../../slow.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { sleep } from '../run.js'
import { configFolder } from '../transport/files.js'
import { faults } from './faults/kinds.js'
import { playbook, prepareHost, restoreHost } from './faults/playbook.js'
import { seededRandom } from './faults/random.js'
import { type RunningProcess, start } from './faults/runs.js'

/**
 * The number of runs, each with one fault at a random moment. TSPLAY_FAULTS sets it, TSPLAY_SLOW=1 runs each kind
 * once, and CI runs Ctrl-C, a cut connection and SIGKILL. A seed determines the fault and its relative time within the run.
 * Set TSPLAY_FAULT_SEED to repeat specific seeds (`17,21-60`).
 */
const count = Number(process.env.TSPLAY_FAULTS) || (isSlow ? Object.keys(faults).length : 0)
const seeds = (process.env.TSPLAY_FAULT_SEED ?? (count ? `1-${count}` : '1,5,14'))
  .split(',')
  .flatMap((range) => {
    const [from = 1, to = from] = range.split('-').map(Number)
    return Array.from({ length: to - from + 1 }, (_, index) => from + index)
  })
const hosts = ['server-1', 'agent-1'] as const
const faultyHost = hosts[0]

const lab = openLab(ourLabDir())
const folder = configFolder(lab)
const path = folder.write('faults.yaml', playbook)
const source = join(path, '..', 'faults-source')
const runOnFaultyHost = async (command: string): Promise<string> =>
  (await lab.exec(faultyHost, command, 'root')).stdout.trim()

/** Writes the files that the playbook uploads. */
function writeSource(version: string): void {
  mkdirSync(join(source, 'tree/deep'), { recursive: true })
  const large = Buffer.alloc(8 * 1024 * 1024, version)
  writeFileSync(join(source, 'large'), large)
  for (const name of ['tree/one', 'tree/deep/two']) writeFileSync(join(source, name), version)
  versionByChecksum.set(createHash('sha256').update(large).digest('hex'), version)
}
const versionByChecksum = new Map<string, string>()

const run = (version: string, vars: Readonly<Record<string, string>> = {}): RunningProcess =>
  start([
    ...['-i', `${lab.dir}/inventory.yaml`, '--output', 'plain', '--lock-wait', '90', path],
    ...Object.entries({ ...vars, version, source }).flatMap(([name, value]) => ['-e', `${name}=${value}`]),
  ])

/** Returns the exit code of a run. On timeout, kills the run and throws an error with its output. */
async function waitForExit(seconds: number, running: RunningProcess): Promise<number | null> {
  const code = await Promise.race([running.exitCode, sleep(seconds * 1000).then(() => 'hangs' as const)])
  if (code !== 'hangs') return code
  running.kill('SIGKILL')
  throw new Error(`it still runs after ${seconds} s:\n${running.output()}`)
}

let durationMs = 3000
beforeAll(async () => {
  await lab.install(faultyHost, 'iptables')
  await Promise.all(hosts.map((host) => lab.exec(host, prepareHost, 'root')))
  writeSource('v0')
  const startedAt = Date.now()
  const first = run('v0')
  expect(await waitForExit(60, first), first.output()).toBe(0)
  durationMs = Date.now() - startedAt
})
afterAll(async () => {
  await Promise.all(hosts.map((host) => lab.exec(host, restoreHost, 'root')))
  folder.remove()
})

describe('a playbook that stops a service and replaces its files, with an injected fault', () => {
  it.each(seeds.map((seed) => ({ seed, kind: Object.keys(faults)[seed % Object.keys(faults).length]! })))(
    'seed $seed: $kind',
    async ({ seed, kind }) => {
      const fault = faults[kind]!
      const version = `v${seed}`
      writeSource(version)
      const running = run(version, fault.vars)
      await sleep(seededRandom(seed)() * durationMs)
      await fault.inject({ lab, host: faultyHost, running, startSecondRun: () => run(version) })
      const code = await waitForExit(30, running)
      // The code is null if the signal arrives during startup.
      expect([0, 2, 4, 130, null], running.output()).toContain(code)

      const poll = { timeout: 20_000, interval: 500 }
      const findLeftovers =
        "find / /srv/faults -xdev '(' -name '.tsplay.*' -o -name '.tsplay-left.*' ')' -not -name .tsplay.lock -not -path '/proc/*'"
      if (fault.leavesTempFiles) {
        const other = start(['adhoc', faultyHost, '-i', `${lab.dir}/inventory.yaml`, '-m', 'ping'])
        expect(await waitForExit(30, other), other.output()).toBe(0)
      }
      await expect.poll(() => runOnFaultyHost(findLeftovers), poll).toBe('')
      await expect.poll(() => runOnFaultyHost('flock -n /run/.tsplay.lock echo free'), poll).toBe('free')
      const sum = (await runOnFaultyHost('sha256sum </srv/faults/large')).split(' ')[0]!
      expect([...versionByChecksum.keys()], 'the large file is whole').toContain(sum)
      expect(await runOnFaultyHost('cat /srv/faults/small'), 'the small file is whole').toMatch(/^v\d+$/)
      if (!fault.killsRun)
        expect(await runOnFaultyHost('systemctl is-active tsplay-faults'), running.output()).toBe('active')

      const next = run(version)
      expect(await waitForExit(120, next), next.output()).toBe(0)
      expect(await runOnFaultyHost('systemctl is-active tsplay-faults; cat /srv/faults/version')).toBe(
        `active\n${version}`,
      )
      expect(await runOnFaultyHost(findLeftovers)).toBe('')
      const last = run(version)
      expect(await waitForExit(120, last), last.output()).toBe(0)
      expect(last.output().match(/changed=[1-9].*/g), last.output()).toBeNull()
    },
    400_000,
  )
})
