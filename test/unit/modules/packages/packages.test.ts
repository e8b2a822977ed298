import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { phraseTexts } from '../../../../runner/changes.js'
import { apk } from '../../../../runner/modules/packages/apk.js'
import { apt } from '../../../../runner/modules/packages/apt.js'
import { dnf } from '../../../../runner/modules/packages/dnf.js'
import { applyPackages } from '../../../../runner/modules/packages/lib/apply.js'
import { commandsOf } from '../../../../runner/modules/packages/lib/commands.js'
import { missingPackages } from '../../../../runner/modules/packages/lib/missing.js'
import { planPackages } from '../../../../runner/modules/packages/lib/plan.js'
import { probePackages, readPackages } from '../../../../runner/modules/packages/lib/probe.js'
import {
  defaultSpec,
  type ManagerName,
  type PackageSpec,
} from '../../../../runner/modules/packages/lib/wanted.js'
import { packageModule } from '../../../../runner/modules/packages/package.js'
import { pacman } from '../../../../runner/modules/packages/pacman.js'
import { zypper } from '../../../../runner/modules/packages/zypper.js'
import type { Script } from '../../../../runner/transport/transport.js'
import { shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

const spec = (more: Partial<PackageSpec>): PackageSpec => ({
  ...defaultSpec,
  use: 'auto',
  names: [],
  state: 'present',
  ...more,
})

test('plans an upgrade from the simulation output of apt-get', () => {
  const state = readPackages(
    [
      'manager apt',
      'lists 100 200',
      'will Inst libc6 [2.36-9+deb12u4] (2.36-9+deb12u7 Debian:12.6/stable [amd64]) []',
      'will Inst linux-image-6.1.0-22-amd64 (6.1.94-1 Debian:12.6/stable [amd64])',
      'will Remv libold [1.0-1]',
    ].join('\n'),
  )
  expect(planPackages(spec({ upgrade: 'dist-upgrade' }), state)).toMatchObject({
    summary: [
      'upgrade libc6',
      { action: 'create', subject: 'linux-image-6.1.0-22-amd64' },
      { action: 'delete', subject: 'libold' },
    ],
    differences: [
      {
        before: 'libc6 2.36-9+deb12u4\nlinux-image-6.1.0-22-amd64 absent\nlibold 1.0-1\n',
        after: 'libc6 2.36-9+deb12u7\nlinux-image-6.1.0-22-amd64 6.1.94-1\nlibold absent\n',
      },
    ],
  })
})

test('fails if the host has no package manager, or lacks the requested one', () => {
  const none = readPackages('manager none\n')
  expect(() => planPackages(spec({ names: ['x'] }), none)).toThrow(
    'none of the supported package managers: apt, ',
  )
  expect(() => planPackages(spec({ names: ['x'], use: 'zypper' }), none)).toThrow(
    'zypper is not installed on this host',
  )
})

test('updates missing package lists for state: latest only', () => {
  const state = readPackages(
    'manager dnf\nlists 0 200\npackage installed k3s-selinux 1.4-1.el9 noarch\nblind\n',
  )
  const change = planPackages(spec({ names: ['k3s-selinux'], state: 'latest' }), state)
  expect(phraseTexts(change!.summary)).toEqual(['update the package lists', 'install or upgrade k3s-selinux'])
  expect(planPackages(spec({ names: ['k3s-selinux'] }), state)).toBeUndefined()
})

describe('commands', () => {
  const mainCommands = (manager: ManagerName, more: Partial<PackageSpec>) => {
    const fullSpec = spec({ names: ['a', 'b=1.2'], ...more })
    return commandsOf(fullSpec, { manager, names: fullSpec.names, update: false, pending: false }).main.map(
      (words) => words.join(' '),
    )
  }
  test.each([
    ['apt', {}, /^apt-get -y -q .* install -- a b=1\.2$/],
    ['apt', { state: 'absent', purge: true, autoremove: true }, /--auto-remove purge -- a b=1\.2$/],
    ['dnf', {}, /^dnf -y --setopt=exit_on_lock=True install -- a b-1\.2$/],
    ['yum', { state: 'absent' }, /^yum -y remove -- a b-1\.2$/],
    // dnf5 accepts these options only after the subcommand, and only with some subcommands.
    ['dnf', { options: ['--allowerasing'] }, /^dnf -y \S+ install --allowerasing -- a b-1\.2$/],
    [
      'dnf',
      { options: ['--allowerasing', '--exclude=c'], state: 'absent' },
      /remove --exclude=c -- a b-1\.2$/,
    ],
    [
      'zypper',
      { options: ['--no-recommends'] },
      /^zypper --non-interactive install --auto-agree-with-licenses --no-recommends -- a/,
    ],
    ['zypper', { state: 'absent', autoremove: true }, /remove --clean-deps -- a/],
    ['pacman', { names: ['a'], state: 'absent', purge: true, autoremove: true }, /^pacman .* -R -s -n -- a$/],
    ['apk', { state: 'latest' }, /^apk add -u a b=1\.2$/],
    ['apk', { names: ['a'], state: 'absent', purge: true }, /^apk del --purge a$/],
  ] as const)('builds the %s command for %j', (manager, more, words) =>
    expect(mainCommands(manager, more)[0]).toMatch(words),
  )

  test('pacman rejects a pinned version', () => expect(() => mainCommands('pacman', {})).toThrow('b=1.2'))
})

test('parses the upgrades that dnf5 lists under headings', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-dnf5-'))
  // Output of dnf5 5.4.6. Version 5.2 omits the first line.
  const listed = `Upgrades
hellotool.noarch 2.0-1 local
a-package-with-a-long-name.x86_64
                 1:3.1-2.fc43 updates
hellotool.noarch 2.0-1 another
Obsoleting packages
new.noarch 1-1 local
    old.noarch 1-1 @System`
  writeFileSync(join(folder, 'dnf'), `#!/bin/sh\ncat <<'E'\n${listed}\nE\nexit 100\n`, { mode: 0o755 })
  writeFileSync(join(folder, 'rpm'), '#!/bin/sh\necho "package installed hellotool 1.0-1 noarch"\n', {
    mode: 0o755,
  })
  const host = localHost(['dash'], { ...process.env, PATH: `${folder}:${process.env.PATH}` })
  const state = await probePackages(host, spec({ use: 'dnf', names: ['hellotool'], state: 'latest' }))
  const all = await probePackages(host, spec({ use: 'dnf', state: 'latest', upgrade: 'upgrade' }))
  rmSync(folder, { recursive: true })
  expect([...state.candidates]).toEqual([
    ['hellotool', '2.0-1'],
    ['a-package-with-a-long-name', '1:3.1-2.fc43'],
  ])
  expect(all.pending.map(({ name }) => name)).toEqual(['hellotool', 'a-package-with-a-long-name'])
})

test('detects packages and versions unknown to apt without installing anything', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-apt-'))
  // Output of apt 2.6.
  const errors = `E: Unable to locate package nosuch
E: Package 'gone' has no installation candidate
E: Version '99' for 'curl' was not found`
  writeFileSync(
    join(folder, 'apt-get'),
    `#!/bin/sh\ncase " $* " in *' -s '*) ;; *) exit 1 ;; esac\ncat >&2 <<'E'\n${errors}\nE\nexit 100\n`,
    { mode: 0o755 },
  )
  const host = localHost(['dash'], { ...process.env, PATH: `${folder}:${process.env.PATH}` })
  const names = ['nosuch', 'gone', 'curl=99']
  const work = { manager: 'apt', names, update: false, pending: false } as const
  const missing = await missingPackages(host, spec({ use: 'apt', names }), work)
  const later = missingPackages(host, spec({ use: 'apt', names }), { ...work, update: true })
  await expect(later).rejects.toThrow('updated first: they do not have nosuch, gone, curl=99 yet')
  rmSync(folder, { recursive: true })
  expect(missing).toEqual(['package:nosuch', 'package:gone', 'package:curl=99'])
})

test('retries a locked package manager until lock_timeout expires', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-lock-'))
  const tries = join(folder, 'tries')
  writeFileSync(
    join(folder, 'apt-get'),
    `#!/bin/sh
echo "$*" >>'${tries}'
echo 'E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 1 (apt-get)'
exit 100
`,
    { mode: 0o755 },
  )
  const host = localHost(['dash'], { ...process.env, PATH: `${folder}:${process.env.PATH}` })
  const fullSpec = spec({ use: 'apt', names: ['a'], lock_timeout: 2 })
  const started = performance.now()
  const work = { manager: 'apt', names: ['a'], update: false, pending: false } as const
  await expect(applyPackages(host, fullSpec, work)).rejects.toThrow('Could not get lock')
  expect(performance.now() - started).toBeGreaterThan(1000)
  const commands = readFileSync(tries, 'utf8').trim().split('\n')
  rmSync(folder, { recursive: true })
  // The attempts are a second apart. The lock wait of apt itself must be off, or every attempt would wait too.
  expect(commands.length).toBeGreaterThan(1)
  expect(commands.length).toBeLessThan(5)
  expect(commands.filter((command) => !command.includes('DPkg::Lock::Timeout=0'))).toEqual([])
})

describe.each(shells())('the apk database under $name', ({ argv, env, close }) => {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-apk-'))
  afterAll(() => {
    close()
    rmSync(folder, { recursive: true, force: true })
  })
  const database = join(folder, 'installed')
  // The format of Alpine 3.20.
  writeFileSync(
    database,
    'C:Q1abc=\nP:busybox\nV:1.36.1-r29\nA:x86_64\nS:508889\nT:Size optimized toolbox\np:cmd:busybox=1.36.1-r29\nF:bin\nR:busybox\n' +
      '\nC:Q1def=\nP:busybox-binsh\nV:1.36.1-r29\np:/bin/sh cmd:sh=1.36.1-r29\n' +
      '\nC:Q1ghi=\nP:libcrypto3\nV:3.3.2-r0\np:so:libcrypto.so.3=3 openssl-libs=3.3.2-r0 libressl>1\n',
  )
  // apk is not available on Debian, so this stub prints the output of apk 2.14.
  writeFileSync(
    join(folder, 'apk'),
    '#!/bin/sh\n[ "$*" = "version -l <" ] || exit 1\nprintf "%s\\n" "Installed: Available:" "libcrypto3-3.3.2-r0 < 3.3.2-r1 "\n',
    { mode: 0o755 },
  )
  const host = localHost(argv, { ...env, PATH: `${folder}:${env.PATH}` })

  test('finds installed packages, provided names and available upgrades', async () => {
    const state = await probePackages(
      host,
      spec({
        use: 'apk',
        names: ['busybox', 'libcrypto3', 'openssl-libs', 'libressl', 'curl'],
        state: 'latest',
      }),
      database,
    )
    expect([...state.installed].filter(([name]) => !name.includes(':'))).toEqual([
      ['busybox', '1.36.1-r29'],
      ['libcrypto3', '3.3.2-r0'],
    ])
    expect([...state.provided]).toEqual(['openssl-libs', 'libressl'])
    expect([...state.candidates]).toEqual([['libcrypto3', '3.3.2-r1']])
    expect(state.noPackageLists).toBe(true)
  })

  test('fails if the database is unreadable', async () => {
    await expect(
      probePackages(host, spec({ use: 'apk', names: ['curl'] }), join(folder, 'none')),
    ).rejects.toThrow(join(folder, 'none'))
  })
})

test.each([
  [packageModule, { name: '-x' }],
  [packageModule, { name: '--root=/' }],
  [packageModule, { name: 'a b' }],
  [packageModule, { name: '$(id)' }],
  [packageModule, {}],
  [packageModule, { name: 'a', use: 'brew' }],
  [apt, { name: 'a', deb: '/x.deb' }],
  [apt, { name: 'a', upgrade: 'dist' }],
  [apt, { deb: 'https://example.org/x.deb' }],
  [apt, { name: 'a', default_release: '-o' }],
  [dnf, { name: '@core' }],
  [dnf, { name: '*' }],
  [packageModule, { name: '*' }],
  [apt, { name: ['*', 'a'], state: 'latest' }],
  [dnf, { name: 'a', enablerepo: '--x' }],
  [zypper, { name: '/x%y.rpm' }],
  [pacman, { name: 'a', extra_args: ['x'] }],
  [apk, { name: 'a', repository: '--root' }],
  [apt, { name: 'a', dpkg_options: 'force-all --root=/' }],
])('rejects invalid arguments: %#', (module, raw) => expect(module.args.safeParse(raw).success).toBe(false))

test.each([
  [apt, { upgrade: true }],
  [apt, { autoremove: true }],
  [apt, { cache_valid_time: 3600 }],
  [apt, { clean: true }],
  [apt, { autoclean: true }],
  [apt, { state: 'fixed' }],
  [dnf, { name: ['https://example.org/a-1.rpm', '/opt/x.rpm', 'a-1.0', '/usr/bin/sh'] }],
  [dnf, { name: '*', state: 'latest', exclude: ['kernel*'] }],
  [zypper, { state: 'dist-upgrade' }],
  [packageModule, { name: ['*'], state: 'latest' }],
])('accepts valid arguments: %#', (module, raw) => expect(module.args.safeParse(raw).error).toBeUndefined())

describe('apt-get command lines', () => {
  /** Returns the script variables, including the command lines, that `apply` would run with. */
  const scriptVariables = async (raw: object, state = 'manager apt\nlists 100 90000\n') => {
    const args = apt.args.parse(raw)
    const change = apt.diff(args, readPackages(state))
    let vars: Script['vars'] = {}
    const run = async (script: Script) => {
      vars = script.vars ?? {}
      return { code: 0, stdout: Buffer.of(), stderr: Buffer.of(), truncated: false }
    }
    if (change) await apt.apply({ run } as never, args, change)
    return Object.fromEntries(
      Object.entries(vars).map(([name, value]) => [name, String(value).replaceAll("'", '')]),
    )
  }

  test.each([
    ['0 upgraded, 0 newly installed, 0 to remove and 7 not upgraded.\n', false],
    ['1 upgraded, 0 newly installed, 0 to remove and 7 not upgraded.\nSetting up a (2) ...\n', undefined],
  ])('does not count a cache update as a change when installing packages: %j', async (printed, changed) => {
    const args = apt.args.parse({ name: 'a', state: 'latest', update_cache: true })
    const change = apt.diff(args, readPackages('manager apt\npackage installed a 1 amd64\n'))!
    const stdout = Buffer.from(`Reading package lists...\n${printed}`)
    const run = async () => ({ code: 0, stdout, stderr: Buffer.of(), truncated: false })
    expect((await apt.apply({ run } as never, args, change)).changed).toBe(changed)
  })

  test('name: * with state: latest equals upgrade: safe', async () => {
    const pending = 'manager apt\nlists 100 90000\nwill Inst a [1] (2 Debian:12 [amd64])\n'
    const { main } = await scriptVariables({ name: '*', state: 'latest' }, pending)
    expect(main).toMatch(/^work apt-get [^\n]* --with-new-pkgs upgrade \|\| exit 1$/)
    expect((await scriptVariables({ upgrade: 'safe' }, pending)).main).toBe(main)
  })

  test('passes dpkg_options, and expands force to the --allow options', async () => {
    const { main, repair } = await scriptVariables({ name: 'a', dpkg_options: 'force-confnew', force: true })
    expect(main).toContain('-o Dpkg::Options::=--force-confnew ')
    expect(main).not.toContain('confold')
    for (const option of ['downgrades', 'change-held-packages', 'unauthenticated'])
      expect(main).toContain(`--allow-${option}`)
    expect(repair).toContain('dpkg --force-confnew --configure -a')
  })

  test('cache_valid_time implies update_cache, as in Ansible', async () => {
    expect(await scriptVariables({ name: 'a', cache_valid_time: 3600 })).toMatchObject({
      retries: '5',
      max_delay: '12',
    })
    expect((await scriptVariables({ name: 'a', cache_valid_time: 3600 })).update).toContain(' update')
    expect((await scriptVariables({ name: 'a', cache_valid_time: 99_999 })).update).toBe('')
    expect((await scriptVariables({ name: 'a' })).update).toBe('')
  })

  test('cleans the cache after installing, and skips cleaning an empty cache', async () => {
    const { main } = await scriptVariables({ name: 'a', clean: true }, 'manager apt\nfetched 0\n')
    expect(main!.indexOf('install')).toBeLessThan(main!.indexOf(' clean'))
    expect(await scriptVariables({ clean: true }, 'manager apt\nfetched 0\n')).toEqual({})
  })
})
