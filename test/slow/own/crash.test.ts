import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { openLab, stateOf } from '../../lab/lab.js'
import { isLocked } from '../../lab/lock.js'
import { currentMounts } from '../../lab/mounts.js'
import { ourLabDir } from '../../lab/ours.js'
import { labNames } from '../../lab/paths.js'
import { processesOf } from '../../lab/process.js'
import { run, sleep } from '../../lab/run.js'

const CLI = fileURLToPath(new URL('../../lab/cli.ts', import.meta.url))
const dir = mkdtempSync(join(tmpdir(), 'tsplay-lab-'))
const { bridge } = labNames(dir)
const env = { ...process.env, TSPLAY_LAB_DIR: dir }
const machines = ['s1', 'a1', 'b1'].map((short) => `${bridge}-${short}`)
const up = () =>
  spawn(process.execPath, ['--import', 'tsx', CLI, 'up', '--nodes', '2', '--busybox', '1'], {
    env,
    stdio: 'ignore',
  })
const down = () => run('env', [`TSPLAY_LAB_DIR=${dir}`, process.execPath, '--import', 'tsx', CLI, 'down'])

/** Lists the processes, mounts, interfaces, rules and files of this lab that exist on the machine. */
const findLeftovers = (): string[] => [
  ...machines.flatMap(processesOf).map((pid) => `process ${pid}`),
  ...currentMounts(dir).map((point) => `mount ${point}`),
  ...[bridge, ...machines.map((machine) => `vb-${machine}`)].filter((link) =>
    existsSync(`/sys/class/net/${link}`),
  ),
  ...['filter', 'nat'].flatMap((table) =>
    execFileSync('iptables', ['-w', '-t', table, '-S'], { encoding: 'utf8' })
      .split('\n')
      .filter((rule) => rule.includes(bridge)),
  ),
  ...machines.filter((machine) => existsSync(`/sys/fs/cgroup/systemd/tsplay-lab/${machine}`)),
  ...machines.map((machine) => `/run/systemd/nspawn/propagate/${machine}`).filter(existsSync),
  ...['hosts', 'state.json', 'inventory.yaml', 'known_hosts'].filter((name) => existsSync(join(dir, name))),
  ...(isLocked(join(dir, 'lock')) ? ['lock'] : []),
]

afterAll(async () => {
  await down()
  rmSync(dir, { recursive: true })
})

describe('a second lab on the same machine', () => {
  // The delays span the whole of `up`, from before its first step to after its last.
  it.each([300, 450, 600, 750, 900, 1100, 1400, 1800])(
    'is removed completely after `up` is killed at %i ms',
    async (ms) => {
      const child = up()
      await Promise.race([sleep(ms), once(child, 'exit')])
      child.kill('SIGKILL')
      const { code, stderr } = await down()
      expect({ code, stderr }).toMatchObject({ code: 0 })
      expect(findLeftovers()).toEqual([])
    },
  )

  it('is removed when a killed `up` left only its lock', async () => {
    symlinkSync(JSON.stringify({ pid: 1, start: '0', boot: 'of another boot' }), join(dir, 'lock'))
    expect((await down()).code).toBe(0)
    expect(findLeftovers()).toEqual([])
  })

  it('is completed by a second `up` after the first is killed', async () => {
    const child = up()
    await sleep(900)
    child.kill('SIGKILL')
    await once(up(), 'exit')
    const lab = openLab(dir)
    for (const { name } of lab.hosts) expect((await lab.exec(name, 'echo up')).stdout).toBe('up\n')
    expect(lab.hosts).toHaveLength(3)
    expect(findLeftovers()).not.toEqual([])
  })

  it('has its own subnet, and its removal does not affect the first lab', async () => {
    const first = stateOf(ourLabDir())
    expect(stateOf(dir).subnet).not.toBe(first.subnet)
    expect((await down()).code).toBe(0)
    expect((await down()).stderr).toContain('nothing to take down')
    expect(findLeftovers()).toEqual([])
    expect(readFileSync('/proc/sys/net/ipv4/ip_forward', 'utf8').trim()).toBe('1')
    expect((await openLab(ourLabDir()).exec('server-1', 'echo here')).stdout).toBe('here\n')
    expect(stateOf(ourLabDir())).toEqual(first)
  })
})
