import { chmodSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { readAnsibleSettings } from '../../../runner/app/options/ansible-settings.js'
import { unlockRun } from '../../../runner/cli/commands/unlock.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { temporaryFolder } from '../../support/playbook.js'

function settingsOf(cfg: string, env: Record<string, string> = {}) {
  const dir = temporaryFolder({ 'ansible.cfg': cfg })
  return { dir, settings: readAnsibleSettings(env, dir) }
}

describe('ansible.cfg', () => {
  it('applies to tsplay unlock', () => {
    vi.stubEnv('ANSIBLE_CONFIG', join(settingsOf('[defaults]\nremote_user = ops\n').dir, 'ansible.cfg'))
    onTestFinished(() => void vi.unstubAllEnvs())
    expect(unlockRun(['a', '-i', 'a,'], process.cwd()).options).toMatchObject({ user: 'ops', limit: 'a' })
  })

  it('provides defaults for command-line options', () => {
    const { dir, settings } = settingsOf(`# a comment
[defaults]
inventory = hosts.yml, more   ; another comment
roles_path: ./roles:~/shared
remote_user=ops
private_key_file = keys/id
forks = 7
timeout = 30
nocows = True
[privilege_escalation]
become = yes
become_user = admin
[ssh_connection]
pipelining = True
ssh_args = -o ControlMaster=auto
  -o ControlPersist=60s
`)
    expect(parseOptions(['site.yml'], settings)).toMatchObject({
      inventories: [join(dir, 'hosts.yml'), join(dir, 'more')],
      user: 'ops',
      privateKey: join(dir, 'keys/id'),
      forks: 7,
      connectTimeoutMs: 30_000,
      become: true,
      becomeUser: 'admin',
      warnings: [],
    })
    expect(settings.rolePaths).toEqual([join(dir, 'roles'), join(homedir(), 'shared')])
    expect(settings.sshArgs).toBe('-o ControlMaster=auto\n-o ControlPersist=60s')
    expect(parseOptions(['site.yml', '-i', 'a', '-f', '3', '-u', 'me'], settings)).toMatchObject({
      inventories: ['a'],
      forks: 3,
      user: 'me',
    })
  })

  it('may have a byte order mark and CRLF line endings', () => {
    const { settings } = settingsOf('\uFEFF[defaults]\r\nforks = 7\r\nremote_user = ops\r\n')
    expect(settings.options).toMatchObject({ forks: '7', user: 'ops' })
  })

  it('is overridden by environment variables', () => {
    const { dir, settings } = settingsOf('[defaults]\nforks = 7\nhost_key_checking = True\n', {
      ANSIBLE_FORKS: '9',
      ANSIBLE_HOST_KEY_CHECKING: 'False',
      ANSIBLE_INVENTORY: 'h1,',
      ANSIBLE_ROLES_PATH: 'r',
    })
    expect(settings.options).toMatchObject({ forks: '9', inventory: ['h1,'] })
    expect(settings).toMatchObject({ checksHostKeys: false, rolePaths: [join(dir, 'r')] })
  })

  it('produces a single warning for all unsupported settings', () => {
    const { settings } = settingsOf(
      '[defaults]\nno_log = true\nconnection_plugins = x\nstdout_callback = yaml\nbecome = True\n',
    )
    expect(settings.warnings).toHaveLength(1)
    expect(settings.warnings[0]!.message).toContain('no_log, connection_plugins')
  })

  it('supports indented keys, a DEFAULT section, quotes and environment variables', () => {
    const cfg =
      '[DEFAULT]\nforks = 3\n[defaults]\n  remote_user = "ops"\n  vault_password_file = $KEYS/vault\n'
    expect(settingsOf(cfg, { KEYS: '/keys' }).settings.options).toEqual({
      forks: '3',
      user: 'ops',
      'vault-password-file': ['/keys/vault'],
    })
  })

  it('rejects an invalid boolean', () => {
    expect(() => settingsOf('[defaults]\nhost_key_checking = perhaps\n')).toThrow(/must be True or False/)
  })

  it('is ignored in a world-writable directory, unless ANSIBLE_CONFIG points to it', () => {
    const dir = temporaryFolder({ 'ansible.cfg': '[defaults]\nforks = 7\n' })
    chmodSync(dir, 0o777)
    const settings = readAnsibleSettings({}, dir)
    expect(settings.options).not.toHaveProperty('forks')
    expect(settings.warnings[0]!.message).toContain('any user can write to its directory')
    expect(readAnsibleSettings({ ANSIBLE_CONFIG: 'ansible.cfg' }, dir).options).toEqual({ forks: '7' })
    expect(readAnsibleSettings({ ANSIBLE_CONFIG: dir }, '/').options).toEqual({ forks: '7' })
  })
})
