import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, test } from 'vitest'
import { findModule } from '../../../../runner/modules/registry.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { runModule, shellNamed, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

const root = mkdtempSync(join(tmpdir(), 'tsplay-disks-'))
const env = { ...process.env, LC_ALL: 'C', PATH: `${process.env.PATH}:/usr/sbin:/sbin` }
const image = join(root, "a 'disk'.img")
const hasTools = ['parted', 'mkfs.ext4', 'mkfs.xfs'].every(
  (program) => spawnSync('sh', ['-c', `command -v ${program}`], { env }).status === 0,
)
const available = shells()

/** Runs a command with the image as `$1`. */
function sh(command: string): string {
  const { status, stdout, stderr } = spawnSync('sh', ['-ec', command, 'sh', image], { env, encoding: 'utf8' })
  expect(status, stderr).toBe(0)
  return stdout.trim()
}
const blkid = (field: string) => sh(`blkid -p -o value -s ${field} "$1" || :`)

function runnerFor(shell: string) {
  const host = localHost(shellNamed(available, shell).argv, env)
  const run = (module: string, args: object, apply = true) =>
    runModule(
      findModule(`community.general.${module}`)!,
      { [module === 'parted' ? 'device' : 'dev']: image, ...args },
      { host, controller: {} as never },
      apply,
    )
  async function converge(module: string, args: object) {
    const first = await run(module, args)
    expect(first.change).toBeDefined()
    expect((await run(module, args, false)).change).toBeUndefined()
    return first.fields
  }
  return { host, run, converge }
}

const { host, run, converge } = runnerFor('dash')
const gpt = { state: 'present', label: 'gpt', number: 1, part_start: '1MiB' }

beforeEach(({ skip }) => {
  skip(!hasTools, 'no parted, mkfs.ext4 or mkfs.xfs: run scripts/setup-tools.sh')
  sh('rm -f "$1"; truncate -s 32M "$1"')
})
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(root, { recursive: true, force: true })
})

describe.each(shellNames)('under %s', (shell) => {
  const { converge } = runnerFor(shell)

  test('filesystem creates and erases a file system', async () => {
    await converge('filesystem', { fstype: 'ext4', opts: '-L "my data"' })
    expect(blkid('LABEL')).toBe('my data')
    await converge('filesystem', { state: 'absent' })
    expect(blkid('TYPE')).toBe('')
  })

  test('parted creates and removes a partition', async () => {
    expect(
      await converge('parted', { ...gpt, part_end: '9MiB', name: "it's: b", flags: ['lvm'] }),
    ).toMatchObject({
      disk: { dev: image, size: 32768, unit: 'kib', table: 'gpt', logical_block: 512 },
      partitions: [{ num: 1, begin: 1024, end: 9216, size: 8192, name: "it's: b", flags: ['lvm'] }],
    })
    expect(await converge('parted', { state: 'absent', number: 1 })).toMatchObject({
      partitions: [],
      script: ['rm', '1'],
    })
  })
})

describe('protection of existing data', () => {
  const table = (label: string) => `parted -s "$1" mklabel ${label} mkpart primary 1MiB 20MiB`
  test.each([
    ['filesystem', { fstype: 'ext2' }, 'mkfs.ext4 -q "$1"', 'already used as ext4'],
    ['filesystem', { fstype: 'ext4' }, table('gpt'), 'already used as a gpt partition table'],
    ['parted', { ...gpt, label: 'msdos' }, table('gpt'), 'holds a gpt table with partitions'],
    ['parted', gpt, 'mkfs.ext4 -q "$1"', 'holds ext4'],
    ['parted', { ...gpt, resize: true, part_end: '10MiB' }, table('gpt'), 'would shrink'],
  ])('%s %j requires force after %s', async (module, args, setup, message) => {
    const before = sh(`${setup}; cksum "$1"`)
    await expect(run(module, args)).rejects.toThrow(message)
    expect(sh('cksum "$1"')).toBe(before)
    await run(module, { ...args, force: true })
    expect((await run(module, args, false)).change).toBeUndefined()
  })

  test('filesystem fails if the device was formatted after the probe', async () => {
    const module = findModule('filesystem')!
    const args = { dev: image, fstype: 'ext2' }
    const { change } = await run('filesystem', args, false)
    sh('mkfs.ext4 -q "$1"')
    await expect(module.apply(host, module.args.parse(args), change!)).rejects.toThrow('has changed')
    expect(blkid('TYPE')).toBe('ext4')
  })

  test('parted does not treat a file system on the whole device as partition 1', async () => {
    sh('mkfs.ext4 -q "$1"')
    expect((await run('parted', { state: 'absent', number: 1 })).change).toBeUndefined()
  })
})

test('filesystem resizes to fill the device, and does not reformat with force', async () => {
  const args = { fstype: 'ext4', opts: '-b 4096', resizefs: true }
  await converge('filesystem', args)
  const uuid = blkid('UUID')
  sh('truncate -s 64M "$1"')
  await converge('filesystem', { ...args, force: true })
  expect(sh('tune2fs -l "$1"')).toMatch(/Block count: +16384\n/)
  expect(blkid('UUID')).toBe(uuid)
})

test.each(['ext4', 'xfs'])('filesystem sets and changes the UUID of %s', async (fstype) => {
  sh('truncate -s 320M "$1"')
  for (const digit of '12') {
    const uuid = `${digit.repeat(8)}-2222-4333-8444-555555555555`
    await converge('filesystem', { fstype, uuid })
    expect(blkid('UUID')).toBe(uuid)
  }
})

test('parted grows the last partition after the disk has grown', async () => {
  const args = { ...gpt, resize: true, unit: 'MiB', flags: ['boot'] }
  await converge('parted', args)
  sh('truncate -s 64M "$1"')
  expect((await converge('parted', args)).partitions).toMatchObject([
    { begin: 1, end: 64, flags: ['boot', 'esp'] },
  ])
})

test('a new partition requires the previous one, and provides its device', async () => {
  const { change } = await run('parted', { ...gpt, number: 2 }, false)
  expect(change).toMatchObject({
    requires: [`partition:1 of ${image}`],
    provides: [`partition:2 of ${image}`, `device:${image}2`],
  })
})

test('parted reads positions in cylinders, heads and sectors', async () => {
  await run('parted', gpt)
  expect((await run('parted', { unit: 'chs' })).fields).toMatchObject({
    disk: { unit: 'chs', chs_info: { heads: 4, sectors: 32 } },
    partitions: [{ begin: { cylinder: 16, head: 0, sector: 0 }, size: '', name: 'primary' }],
  })
})
