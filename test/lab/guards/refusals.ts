import { generateKeyPairSync } from 'node:crypto'
import { appendFileSync, cpSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { issue } from '../k3s/src/pki/issue.js'
import { newCa } from './broken-agent.js'
import {
  awaitStatus,
  during,
  expectStop,
  folder,
  harmlessRun,
  hosts,
  k3s,
  lab,
  localFile,
  type Run,
  run,
  serverDir,
  sh,
  succeed,
} from './cluster.js'

const off = (host: string) => ({ [host]: { ansible_port: 1 } })
const confirm = 'tsplay-lab'
const backups = join(folder, 'backups')
const backup = join(folder, 'backup')
const damaged = join(folder, 'damaged')
const next = { k3s_version: lab.releases[1], airgap_dir: join(lab.dir, 'k3s', lab.releases[1]!) }

const skipping = { cluster_skip_unreachable: true }

const cases: readonly (readonly [title: string, playbook: string, guard: string, Run])[] = [
  [
    'a new token that locks out an agent',
    'token',
    'kube_cluster/tasks/skip',
    { vars: skipping, hostVars: off('agent-1') },
  ],
  [
    'a new CA that locks out an agent',
    'certificates',
    'kube_cluster/tasks/skip',
    { vars: { ...skipping, ca_dir: join(folder, 'ca') }, hostVars: off('agent-1') },
  ],
  [
    'a CA of another root',
    'certificates',
    'check-ca.yaml',
    { vars: { ca_dir: join(folder, 'foreign') }, args: ['-e', 'force=true'] },
  ],
  ['a new token for some servers', 'token', 'all-servers.yaml', { args: ['--limit=server-1'] }],
  [
    'a virtual address for some servers',
    'cluster',
    'api_vip/tasks/check.yaml',
    { vars: { api_vip: k3s.address('server-1').replace(/\d+$/, '5') }, args: ['--limit=server-1'] },
  ],
  ['a weak token', 'token', 'rotate.yaml', { vars: { new_token: 'guessable' } }],
  ['a reset with a wrong name', 'reset', 'reset/cluster.yaml', { vars: { confirm: 'another' } }],
  ['a restore over a working cluster', 'restore', 'k3s_restore/', { vars: { backup } }],
  ['a damaged backup', 'restore', 'k3s_restore/tasks/backup.yaml', { vars: { backup: damaged, confirm } }],
  [
    'a restore without a server',
    'restore',
    'k3s_restore/',
    { vars: { backup, confirm }, hostVars: off('server-3') },
  ],
  [
    'the removal of a running node that is unreachable',
    'remove-node',
    'check-host.yaml',
    { vars: { node: 'agent-1', cluster_not_ready_timeout: 1 }, hostVars: off('agent-1') },
  ],
]

export function refusals(): void {
  beforeAll(async () => {
    await newCa()
    const { cert, key } = issue({ commonName: 'another', days: 30 })
    localFile('foreign/server-ca.crt', cert)
    localFile('foreign/server-ca.key', key)
    await succeed('backup', { vars: { backup_dir: backups } })
    const saved = join(backups, confirm, readdirSync(join(backups, confirm)).at(-1)!)
    for (const copy of [backup, damaged]) cpSync(saved, copy, { recursive: true })
    appendFileSync(join(damaged, 'snapshot'), ' ')
  })

  it.each(cases)('refuses %s', async (_, playbook, guard, options) => {
    expectStop(await harmlessRun(playbook, options), guard)
  })

  it('skips no agent that rejects the login, or has another host key', async () => {
    const { x } = generateKeyPairSync('ed25519').publicKey.export({ format: 'jwk' })
    const key = Buffer.concat([Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20'), Buffer.from(x!, 'base64url')])
    const known = localFile(
      'known_hosts',
      `${k3s.address('agent-1')} ssh-ed25519 ${key.toString('base64')}\n`,
    )
    for (const login of [
      { ansible_user: 'stranger' },
      { ansible_ssh_common_args: `-o UserKnownHostsFile=${known}` },
    ]) {
      const options = {
        args: ['--yes', '--skip-unreachable', '--limit=agent'],
        hostVars: { 'agent-1': login },
      }
      expect((await harmlessRun('tsplay stop', options)).code).toBe(4)
    }
  })

  it('restarts no node with a full disk, and saves no backup there', async () => {
    const df = '/usr/local/bin/df'
    await during(
      'server-1',
      `printf '#!/bin/sh\\necho; echo disk 9000 9000 0 100%% /' >${df}; chmod +x ${df}`,
      `rm ${df}`,
    )
    expectStop(await harmlessRun('certificates', { vars: { rotate: true } }), 'may-stop.yaml')
    expectStop(await harmlessRun('cluster', { vars: { extra_server_args: '--debug' } }), 'may-stop.yaml')
    expect(await sh('server-1', 'ls -A /etc/rancher/k3s')).not.toContain('checkpoint')
    expectStop(await harmlessRun('backup', { vars: { backup_dir: backups } }), 'k3s_backup/tasks/main.yaml')
    expectStop(await harmlessRun('upgrade', { vars: next }), 'k3s_upgrade/tasks/main.yaml')
  })

  it('keeps no backup whose files differ from those of the server', async () => {
    const before = readdirSync(join(backups, confirm))
    const program = '/usr/local/bin/sha256sum'
    k3s.write(
      'server-1',
      program,
      '#!/bin/sh\n/usr/bin/sha256sum "$@" || exit\n[ "$2" != ./token ] || echo >>token\n',
      0o755,
    )
    onTestFinished(async () => void (await sh('server-1', `rm ${program}`)))
    expectStop(await run('backup', { vars: { backup_dir: backups } }), 'k3s_backup/tasks/controller.yaml')
    expect(readdirSync(join(backups, confirm))).toEqual(before)
  })

  it('turns off a new firewall that admits no login', async () => {
    await lab.install('agent-2', 'ufw')
    await sh(
      'agent-2',
      "sed -i '/^COMMIT/i -A ufw-before-input -p tcp --dport 22 -m conntrack --ctstate NEW -j DROP' /etc/ufw/before.rules",
    )
    const vars = { firewall_enable: true, firewall_kind: 'ufw', firewall_confirm_timeout: 2 }
    expectStop(await run('cluster', { vars, args: ['--limit=agent-2'] }), 'firewall/tasks/enable.yaml')
    await expect.poll(() => sh('agent-2', 'ufw status')).toBe('Status: inactive')
  })

  it('does not upgrade, or start the servers, during a restore', async () => {
    const file = '/etc/rancher/k3s/.tsplay-restore'
    await during('server-1', `echo '{"stage":"reset"}' >${file}`, `rm ${file}`)
    expectStop(await harmlessRun('upgrade', { vars: next }), 'k3s_upgrade/tasks/main.yaml')
    const others = ['server-2', 'server-3']
    onTestFinished(async () => {
      await Promise.all(others.map((name) => sh(name, 'systemctl start k3s')))
      for (const name of hosts) await awaitStatus(name, 'Ready')
    })
    for (const name of others) await sh(name, 'systemctl stop k3s')
    expectStop(await harmlessRun('cluster', {}), 'k3s/prepare.yaml')
  })

  it('needs every etcd member for a new token, and the data of the server to restore from', async () => {
    const data = `${serverDir}/db/etcd`
    onTestFinished(() => awaitStatus('server-3', 'Ready'))
    await during(
      'server-3',
      `systemctl stop k3s; mv ${data} /root/etcd`,
      `mv /root/etcd ${data}; systemctl start k3s`,
    )
    expectStop(await harmlessRun('token', {}), 'rotate.yaml')
    expectStop(await harmlessRun('restore', { vars: { from: 'server-3', confirm } }), 'k3s_restore/')
  })
}
