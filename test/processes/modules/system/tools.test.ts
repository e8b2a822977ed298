import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { findModule } from '../../../../runner/modules/registry.js'
import { readCapabilities } from '../../../../runner/modules/system/capabilities.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { runModule, shellNamed, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { needsTools } from '../../../support/tools.js'

/** Stubs for tools that may be missing or would modify this machine. Each keeps its state in a file under $STATE. */
const stubs = {
  getsebool: `value=$(cat "$STATE/$1" 2>/dev/null) || { echo "Error getting active value for $1" >&2; exit 1; }
echo "$1 --> $value"`,
  setsebool: `if [ "$1" = -P ]; then shift; echo kept >>"$STATE/log"; fi
case $2 in 1) echo on ;; 0) echo off ;; esac >"$STATE/$1"`,
  semanage: `case "$1 $2" in
  'port -l') cat "$STATE/ports" ;;
  *) echo "$*" >>"$STATE/log"; printf 'ssh_port_t tcp 8022, 22\\n' >"$STATE/ports" ;;
esac`,
  getcap: `printf '%s %s\\n' "$1" "$(cat "$STATE/caps" 2>/dev/null)"`,
  setcap: `if [ "$1" = -r ]; then rm "$STATE/caps"; else echo "$1" >"$STATE/caps"; fi`,
}

const available = shells()
const root = mkdtempSync(join(tmpdir(), 'tsplay-tools-'))
const bin = join(root, 'bin')
mkdirSync(bin)
for (const [name, body] of Object.entries(stubs))
  writeFileSync(join(bin, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 })
symlinkSync('/usr/bin/make', join(bin, 'make'))
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(root, { recursive: true, force: true })
})

describe.each(shellNames)('under %s', (name) => {
  const { argv, env } = shellNamed(available, name)
  const STATE = join(root, name)
  mkdirSync(STATE)
  const context = {
    host: localHost(argv, { ...env, PATH: `${bin}:${env.PATH}`, STATE }),
    controller: {} as never,
  }
  const runNamedModule = (module: string, args: object, apply: boolean) =>
    runModule(findModule(module)!, args, context, apply)

  /** Asserts that check mode predicts the change, a real run makes it, and nothing is left to change afterwards. */
  const expectConvergence = async (module: string, args: object, summary: string[]) => {
    expect((await runNamedModule(module, args, false)).change?.summary).toEqual(summary)
    expect((await runNamedModule(module, args, true)).change?.summary).toEqual(summary)
    expect((await runNamedModule(module, args, false)).change).toBeUndefined()
  }

  test('seboolean sets a boolean, and fails if it is unknown or SELinux is disabled', async () => {
    writeFileSync(join(STATE, 'a_bool'), 'off\n')
    const args = { name: 'a_bool', state: true, ignore_selinux_state: true }
    await expectConvergence('seboolean', args, ['SELinux boolean a_bool off → on'])
    await runNamedModule('seboolean', { ...args, persistent: true }, true)
    expect(readFileSync(join(STATE, 'log'), 'utf8')).toBe('kept\n')
    await expect(runNamedModule('seboolean', { ...args, name: 'none' }, false)).rejects.toThrow(
      'Error getting active value',
    )
    await expect(runNamedModule('seboolean', { name: 'a_bool', state: true }, false)).rejects.toThrow(
      'SELinux is disabled',
    )
    rmSync(join(STATE, 'log'))
  })

  test('seport moves a port to the requested type', async () => {
    writeFileSync(
      join(STATE, 'ports'),
      'ssh_port_t                     tcp      22\nhttp_port_t tcp 80, 8022\n',
    )
    const args = { ports: ['22', '8022'], proto: 'tcp', setype: 'ssh_port_t', ignore_selinux_state: true }
    await expectConvergence('seport', args, ['add tcp port 8022 to ssh_port_t'])
    expect(readFileSync(join(STATE, 'log'), 'utf8')).toBe('port -m -t ssh_port_t -p tcp 8022\n')
    rmSync(join(STATE, 'log'))
  })

  test('capabilities adds and removes a capability, and keeps the others', async () => {
    const path = join(STATE, 'program')
    const args = { path, capability: 'cap_net_raw+ep' }
    expect((await runNamedModule('capabilities', args, false)).change?.requires).toEqual([`file:${path}`])
    await expect(runNamedModule('capabilities', args, true)).rejects.toThrow('does not exist')
    writeFileSync(path, '')
    writeFileSync(join(STATE, 'caps'), 'cap_chown=i\n')
    await expectConvergence('capabilities', args, [`add cap_net_raw+ep to ${path}`])
    expect(readFileSync(join(STATE, 'caps'), 'utf8')).toBe('cap_chown=i cap_net_raw=ep\n')
    await expectConvergence('capabilities', { ...args, state: 'absent' }, [`remove cap_net_raw from ${path}`])
  })

  test('make builds an outdated target, and reports a failure', async () => {
    needsTools('make')
    const chdir = join(STATE, 'source')
    expect((await runNamedModule('make', { chdir }, false)).change?.requires).toEqual([`file:${chdir}`])
    mkdirSync(chdir)
    writeFileSync(join(chdir, 'Makefile'), 'a:\n\techo "$(X)" >a\nbad:\n\tfalse\n')
    chmodSync(chdir, 0o700)
    await expectConvergence('make', { chdir, target: 'a', params: { X: "it's $$(id)" } }, [
      "run make a X=it's $$(id)",
    ])
    expect(readFileSync(join(chdir, 'a'), 'utf8')).toMatch(/^it's /)
    await expect(runNamedModule('make', { chdir, target: 'bad' }, true)).rejects.toThrow('make bad failed in')
  })
})

test('parses both output formats of getcap', () => {
  const known = new Map([
    ['cap_chown', 'ep'],
    ['cap_net_raw', 'ep'],
    ['cap_sys_nice', 'i'],
  ])
  expect(readCapabilities(' = cap_chown,cap_net_raw+ep cap_sys_nice+i')).toEqual(known)
  expect(readCapabilities(' cap_chown,cap_net_raw=ep cap_sys_nice=i')).toEqual(known)
})
