import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { probeUnit } from '../../../runner/modules/services/systemd-probe.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { convergesOn, runOn } from './converge.js'
import { connectLabHost, type LabModuleHost } from './hosts.js'

let lab: Lab
let host: LabModuleHost
let debian: LabModuleHost
let box: LabModuleHost

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await Promise.all(['server-1', 'box-1'].map((name) => lab.fresh(name)))
  host = await connectLabHost(lab, 'server-1')
  debian = await connectLabHost(lab, 'server-1', false)
  box = await connectLabHost(lab, 'box-1')
})
afterAll(async () => {
  for (const one of [host, debian, box]) await one?.close()
})

const sh = async (command: string, target = host) =>
  (await target.query({ body: `{ ${command}\n} 2>&1`, timeoutMs: 60_000 })).stdout.toString().trim()

const play = (name: string, args: unknown, apply: boolean, target = host) => runOn(target, name, args, apply)
const converges = (name: string, args: unknown, target = host) => convergesOn(target, name, args)

const unit = "printf '[Service]\\nExecStart=/bin/sleep 1000\\n[Install]\\nWantedBy=default.target\\n'"

describe('systemd', () => {
  test('manages a unit through the service module', async () => {
    await sh(`${unit} >/etc/systemd/system/lab-s.service; systemctl daemon-reload`)
    await converges('service', { name: 'lab-s', state: 'started', enabled: true })
    expect(await sh('systemctl is-active lab-s; systemctl is-enabled lab-s')).toBe('active\nenabled')
    expect((await play('service', { name: 'lab-s', state: 'restarted' }, true)).change).toBeDefined()
    await converges('service', { name: 'lab-s', state: 'stopped', enabled: false })
  })

  test('enables an init script, and a unit whose [Install] section has only Also=', async () => {
    const script =
      '#!/bin/sh\\n### BEGIN INIT INFO\\n# Provides: lab-old\\n# Default-Start: 2 3 4 5\\n# Default-Stop: 0 6\\n### END INIT INFO\\nexit 0\\n'
    await sh(
      `printf '${script}' >/etc/init.d/lab-old; chmod 755 /etc/init.d/lab-old; systemctl daemon-reload`,
    )
    await converges('service', { name: 'lab-old', enabled: true })
    expect(await sh('ls /etc/rc3.d | grep lab-old')).toMatch(/^S/)
    await converges('service', { name: 'lab-old', enabled: false })
    expect(await sh('ls /etc/rc3.d | grep lab-old')).toMatch(/^K/)
    await sh(`printf '[Service]\nExecStart=/bin/true\n[Install]\nAlso=lab-a.socket\n' >/etc/systemd/system/lab-a.service
printf '[Socket]\nListenStream=/run/lab-a\n[Install]\nWantedBy=sockets.target\n' >/etc/systemd/system/lab-a.socket
systemctl daemon-reload`)
    await converges('service', { name: 'lab-a', enabled: true })
    expect(await sh('systemctl is-enabled lab-a.socket')).toBe('enabled')
  })

  test('returns the same results for batched and single unit queries', async () => {
    const spec = { daemon_reload: false, daemon_reexec: false, no_block: false, force: false, timeout: 1 }
    const names = ['ssh.service', 'no-such.service', 'getty@tty7.service', 'dbus.socket', 'multi-user.target']
    const probe = (unit: string) => probeUnit(host, { ...spec, unit, scope: 'system' })
    const unbatched = []
    for (const name of names) unbatched.push(await probe(name))
    const all = Promise.all(names.map(probe))
    expect(await all).toEqual(unbatched)
    expect(unbatched.map(({ status }) => status.LoadState)).toContain('not-found')
  })

  test('always reports a change for daemon_reexec', async () => {
    const { change } = await play('systemd', { daemon_reexec: true }, true)
    expect(change?.summary).toEqual(['restart the systemd manager'])
    expect(await sh('systemctl is-system-running --wait >/dev/null; systemctl is-active ssh')).toBe('active')
  })

  test('manages a user unit', async () => {
    await play('apt', { name: 'libpam-systemd', install_recommends: false, update_cache: true }, true)
    await debian.close()
    debian = await connectLabHost(lab, 'server-1', false)
    await sh(
      'loginctl enable-linger debian; for i in 1 2 3 4 5 6 7 8 9; do [ -e /run/user/1000/systemd ] && break; sleep 1; done',
    )
    await sh(`mkdir -p ~/.config/systemd/user; ${unit} >~/.config/systemd/user/lab-u.service`, debian)
    const startedArgs = { name: 'lab-u', state: 'started', enabled: true, daemon_reload: true, scope: 'user' }
    await converges('systemd', startedArgs, debian)
    expect(await sh('XDG_RUNTIME_DIR=/run/user/$(id -u) systemctl --user is-active lab-u', debian)).toBe(
      'active',
    )
    expect(await sh('systemctl is-active lab-u || :')).toBe('inactive')
    await converges('systemd', { name: 'lab-u', state: 'stopped', enabled: false, scope: 'user' }, debian)
  })

  test('fails for a user without a systemd instance', async () => {
    await sh('id lab-none >/dev/null || useradd -m lab-none')
    const error = await play('systemd', { name: 'x', state: 'started', scope: 'user' }, false, {
      ...host,
      query: (script) =>
        host.query({
          body: 'su lab-none -c "$program"',
          vars: { program: `XDG_RUNTIME_DIR=/run/user/9; unit=x.service; scope=user\n${script.body}` },
        }),
    }).catch((e) => e)
    expect(error.message).toContain('lab-none has no systemd of its own')
  })

  test('manages a user unit in the global scope', async () => {
    await sh(`${unit} >/etc/systemd/user/lab-g.service`)
    await converges('systemd', { name: 'lab-g', enabled: true, scope: 'global' })
    expect(await sh('ls /etc/systemd/user/default.target.wants')).toContain('lab-g.service')
    await converges('systemd', { name: 'lab-g', enabled: false, scope: 'global' })
    expect(
      (await play('systemd', { name: 'lab-none', enabled: true, scope: 'global' }, false)).change?.requires,
    ).toEqual(['unit:lab-none.service'])
  })

  test('needs force to mask a linked unit', async () => {
    await sh(`${unit} >/opt/lab-f.service; systemctl link /opt/lab-f.service`)
    await expect(play('systemd', { name: 'lab-f', masked: true }, true)).rejects.toThrow(
      'could not mask lab-f.service',
    )
    await converges('systemd', { name: 'lab-f', masked: true, force: true })
    expect(await sh('readlink /etc/systemd/system/lab-f.service')).toBe('/dev/null')
  })
})

describe('OpenRC', () => {
  const openrcArgs = (more: object) => ({ name: 'lab-rc', use: 'openrc', ...more })

  test('starts, enables, restarts and stops a service', async () => {
    await play('apt', { name: 'openrc', install_recommends: false, update_cache: true }, true)
    await sh(`mkdir -p /run/openrc; : >/run/openrc/softlevel
printf '%s\\n' '#!/sbin/openrc-run' command=/bin/sleep command_args=1000 command_background=true pidfile=/run/lab-rc.pid \\
  >/etc/init.d/lab-rc; chmod +x /etc/init.d/lab-rc`)
    await converges('service', openrcArgs({ state: 'started', enabled: true }))
    expect(await sh('rc-service lab-rc status; ls /etc/runlevels/default')).toMatch(/started[\s\S]*lab-rc/)
    const first = await sh('cat /run/lab-rc.pid')
    await play('service', openrcArgs({ state: 'restarted', sleep: 1 }), true)
    expect(await sh('cat /run/lab-rc.pid')).not.toBe(first)
    await converges('service', openrcArgs({ enabled: true, runlevel: 'boot' }))
    await converges('service', openrcArgs({ state: 'stopped', enabled: false }))
    expect(await sh('ls /etc/runlevels/boot /etc/runlevels/default')).toMatch(/boot:\nlab-rc/)
  })

  test('requires a service to exist for starting, but not for stopping', async () => {
    expect(
      (await play('service', { name: 'lab-no', use: 'openrc', state: 'stopped', enabled: false }, true))
        .change,
    ).toBeUndefined()
    const { change } = await play('service', { name: 'lab-no', use: 'openrc', state: 'started' }, false)
    expect(change?.requires).toEqual(['file:/etc/init.d/lab-no'])
    await expect(play('service', { name: 'lab-no', use: 'openrc', state: 'started' }, true)).rejects.toThrow(
      'could not start lab-no',
    )
  })

  test('includes the output when a service fails to start', async () => {
    await sh(
      "printf '#!/sbin/openrc-run\\nstart() { echo because; return 1; }\\n' >/etc/init.d/lab-bad; chmod +x /etc/init.d/lab-bad",
    )
    await expect(play('service', { name: 'lab-bad', use: 'openrc', state: 'started' }, true)).rejects.toThrow(
      'because',
    )
  })
})

test('fails on a host with neither systemd nor OpenRC', async () => {
  await expect(play('service', { name: 'x', state: 'started' }, false, box)).rejects.toThrow(
    'neither systemd nor OpenRC',
  )
})
