import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { addSwapLine, disableSwapLines, readSwapState } from '../../../../runner/modules/system/lib/swap.js'
import { swap } from '../../../../runner/modules/system/swap.js'
import { localController, runModule, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

const fstab = [
  '# /etc/fstab',
  'UUID=1 / ext4 defaults 0 1',
  '/dev/sda2  none\tswap sw 0 0',
  '#/swap none swap sw 0 0',
]

test('comments out, removes and adds swap lines in fstab', () => {
  expect(disableSwapLines(fstab, false)).toEqual([
    ...fstab.slice(0, 2),
    '# /dev/sda2  none\tswap sw 0 0',
    fstab[3],
  ])
  expect(disableSwapLines(fstab, true)).toEqual([...fstab.slice(0, 2), fstab[3]])
  const withoutSwap = fstab.slice(0, 2)
  expect(disableSwapLines(withoutSwap, false)).toBe(withoutSwap)
  expect(addSwapLine(fstab, '/swap').at(-1)).toBe('/swap none swap sw 0 0')
  expect(addSwapLine(fstab, '/dev/sda2')).toBe(fstab)
})

test('parses active swaps, including a path with a space, and zram units', () => {
  expect(
    readSwapState(
      [
        'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority',
        '/dev/zram0                              partition\t8388604\t\t0\t\t100',
        '/swap\\040file                           file\t\t1048572\t\t12\t\t-2',
        'file 1073741824',
        'unit dev-zram0.swap',
        'unit dev-zram0.swap',
        'unit systemd-zram-setup@zram0.service',
      ].join('\n'),
    ),
  ).toEqual({
    active: [
      { path: '/dev/zram0', kind: 'partition', size_kb: 8388604 },
      { path: '/swap file', kind: 'file', size_kb: 1048572 },
    ],
    units: ['dev-zram0.swap', 'systemd-zram-setup@zram0.service'],
    fileBytes: 1073741824,
  })
})

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
})

// Skips busybox: its built-in swapon takes precedence over PATH and would really enable swap.
describe.each(available.filter(({ name }) => name !== 'busybox'))('under $name', ({ argv, env }) => {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-swap-'))
  afterAll(() => rmSync(folder, { recursive: true, force: true }))
  // These stubs only log their arguments, so the swap of this machine is not touched.
  const log = join(folder, 'log')
  for (const tool of ['swapon', 'swapoff', 'mkswap', 'systemctl'])
    writeFileSync(join(folder, tool), `#!/bin/sh\necho "${tool} $*" >>'${log}'\n`, { mode: 0o755 })
  const context = {
    host: localHost(argv, { ...env, PATH: `${folder}:${env.PATH}` }),
    controller: localController('/nowhere'),
  }

  test('creates and enables a swap file, and adds it to fstab', async () => {
    const table = join(folder, 'fstab')
    const path = join(folder, 'swapfile')
    writeFileSync(table, 'UUID=1 / ext4 defaults 0 1\n')
    const args = { state: 'present', size: '1M', path, fstab: table }
    const { change } = await runModule(swap, args, context, false)
    expect(change?.summary).toEqual([`change ${table}`, `make ${path} (1M)`, `swap to ${path}`])
    expect(existsSync(path)).toBe(false)
    await runModule(swap, args, context, true)
    expect([statSync(path).size, statSync(path).mode & 0o777]).toEqual([1024 * 1024, 0o600])
    expect(readFileSync(table, 'utf8')).toBe(`UUID=1 / ext4 defaults 0 1\n${path} none swap sw 0 0\n`)
    const toolCalls = readFileSync(log, 'utf8')
    // The old file stays in use until the new one is ready. Busybox has a built-in swapoff, which does not log.
    expect(toolCalls).toMatch(new RegExp(`mkswap ${path}.tsplay\n(swapoff -- ${path}\n)?swapon -- ${path}\n`))
    expect(toolCalls).not.toMatch(/swapoff.*mkswap/s)
    expect((await runModule(swap, args, context, false)).change?.summary).toEqual([`swap to ${path}`])
    await runModule(swap, { state: 'absent', fstab: table, remove_lines: true }, context, true)
    expect(readFileSync(table, 'utf8')).toBe('UUID=1 / ext4 defaults 0 1\n')
    expect((await runModule(swap, { state: 'absent', fstab: table }, context, false)).change).toBeUndefined()
  })

  test('masks a swap unit whose name contains escapes, and ignores its device aliases', async () => {
    const unit = 'dev-disk-by\\x2dlabel-data.swap'
    const systemctl = `#!/bin/sh
printf 'systemctl %s\\n' "$*" >>'${log}'
[ "$1" != list-units ] || printf '%s loaded active active\\n' '${unit}' dev-vdb.swap
case $* in
  show*dev-vdb*) printf 'LoadState=loaded\\nFragmentPath=\\nSourcePath=\\n' ;;
  show*) printf 'LoadState=loaded\\nFragmentPath=/etc/systemd/system/data.swap\\nSourcePath=\\n' ;;
esac
`
    writeFileSync(join(folder, 'systemctl'), systemctl, { mode: 0o755 })
    const table = join(folder, 'none')
    writeFileSync(table, '')
    const { change } = await runModule(swap, { state: 'absent', fstab: table }, context, true)
    expect(change?.summary).toContain(`mask ${unit}`)
    expect(readFileSync(log, 'utf8')).toContain(`systemctl mask -- ${unit}\n`)
  })
})

// Swap is global to the machine. These tests run only if it has no swap and no swap units that they could turn off.
const swaps = () => readFileSync('/proc/swaps', 'utf8').trim().split('\n').slice(1)
const canUseSwap = process.getuid?.() === 0 && swaps().length === 0 && !existsSync('/run/systemd/system')
if (!canUseSwap) console.warn('skipped: swap for real needs root, and a machine without swap and systemd')

describe.skipIf(!canUseSwap).each(available)('with real swap under $name', ({ argv, env }) => {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-swapped-'))
  const path = join(folder, 'swapfile')
  afterAll(() => {
    spawnSync('swapoff', [path])
    rmSync(folder, { recursive: true, force: true })
  })
  const context = { host: localHost(argv, env), controller: localController('/nowhere') }
  const table = join(folder, 'fstab')

  test('enables, grows and removes a swap file idempotently', async () => {
    writeFileSync(table, '')
    const args = { state: 'present', size: '1M', path, fstab: table }
    await runModule(swap, args, context, true)
    expect(swaps()).toEqual([expect.stringMatching(new RegExp(`^${path}\\s+file\\s+1020\\s`))])
    expect((await runModule(swap, args, context, true)).change).toBeUndefined()
    const { change } = await runModule(swap, { ...args, size: '2M' }, context, true)
    expect(change?.summary).toEqual([`make ${path} (2M)`, `swap to ${path}`])
    expect(swaps()).toEqual([expect.stringMatching(/\s2044\s/)])
    const absentArgs = { state: 'absent', fstab: table, remove_lines: true }
    expect((await runModule(swap, absentArgs, context, true)).change?.summary).toContain(`change ${table}`)
    expect([swaps(), readFileSync(table, 'utf8')]).toEqual([[], ''])
    expect((await runModule(swap, absentArgs, context, true)).change).toBeUndefined()
  })
})

test.each([
  { state: 'present' },
  { state: 'present', size: '2' },
  { state: 'present', size: '1G', path: '/a b' },
  {},
])('rejects %j', (raw) => expect(swap.args.safeParse(raw).success).toBe(false))
