import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readAnsibleSettings } from '../../../runner/app/options/ansible-settings.js'
import { readKeyring } from '../../../runner/app/options/vault-keys.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { ansibleBin, hasAnsible } from '../../support/python.js'

const ansible = (program: string, args: readonly string[], cwd: string): string =>
  execFileSync(join(ansibleBin, program), args, {
    cwd,
    encoding: 'utf8',
    env: { PATH: process.env.PATH, LC_ALL: 'C.UTF-8' },
    stdio: ['ignore', 'pipe', 'ignore'],
  })

const playbookOf = (tasks: string): string => `- hosts: web\n  gather_facts: false\n  tasks: ${tasks}\n`

/** The ansible-core settings that tsplay ignores without a warning. None of them affects results or the user's files. */
const silentlyIgnored =
  `action_warnings agnostic_become_prompt any_unparsed_is_failed bin_ansible_callbacks cache_plugins context cow_selection
  cowpath debug deprecation_warnings devel_warning display_args_to_stdout display_skipped_hosts editor enable_plugins force_color home
  internal_poll_interval interpreter_python inventory_plugins inventory_unparsed_warning jinja2_native local_tmp localhost_warning
  max_diff_size module_compression module_utils no_target_syslog nocolor nocows pager pipelining poll_interval retry_files_save_path
  show_custom_stats strategy_plugins syslog_facility system_warnings unparsed_is_failed use_persistent_connections`.split(
    /\s+/,
  )

describe.skipIf(!hasAnsible)('with ansible-core', () => {
  it('every setting in ansible-config is used, warned about, or listed as harmless', () => {
    const dir = temporaryFolder()
    const listed: Record<string, { ini?: { section: string; key: string }[] }> = JSON.parse(
      ansible('ansible-config', ['list', '--format', 'json'], dir),
    )
    const settings = Object.values(listed).flatMap(({ ini }) => ini ?? [])
    const isSilent = ({ section, key }: (typeof settings)[number]): boolean => {
      writeFileSync(join(dir, 'ansible.cfg'), `[${section}]\n${key} = other\n`)
      try {
        const { warnings, origins } = readAnsibleSettings({}, dir)
        return warnings.length === 0 && Object.keys(origins!).length === 0
      } catch {
        return false
      }
    }
    const found = settings
      .filter(({ section }) => !/^(?:colors|galaxy|selinux|p\w+_connection)$/.test(section))
      .filter(isSilent)
    expect([...new Set(found.map(({ key }) => key))].sort()).toEqual(silentlyIgnored)
  })

  it('shares the fact cache with Ansible in both directions, and supports --flush-cache', async () => {
    const cfg = '[defaults]\nfact_caching = jsonfile\nfact_caching_connection = cache\n'
    const ansiblePlay = playbookOf('[{ set_fact: { back: ["{{ kept.a + 1 }}", text], cacheable: true } }]')
    const dir = temporaryFolder({ 'ansible.cfg': cfg, 'theirs.yml': ansiblePlay })
    await play(playbookOf('[{ set_fact: { kept: { a: 1 }, cacheable: true } }, { set_fact: { lost: 1 } }]'), {
      dir,
    })
    expect(statSync(join(dir, 'cache/s1_h1')).mode & 0o777).toBe(0o600)
    ansible('ansible-playbook', ['-i', 'inventory.yaml', 'theirs.yml'], dir)
    const show = playbookOf(
      `[{ debug: { msg: "{{ hostvars.h1.back | default('-') }} {{ lost is defined }}" } }]`,
    )
    expect((await play(show, { dir })).messages).toEqual(["h1: [2, 'text'] False"])
    expect((await play(show, { dir, args: ['--flush-cache'] })).messages).toEqual(['h1: - False'])
  })
})

it('appends the run to log_path, without secrets', async () => {
  const dir = temporaryFolder({ 'ansible.cfg': '[defaults]\nlog_path = run.log\n' })
  const tasks = '[{ name: Say it, debug: { msg: "{{ ansible_password }}" } }]'
  for (const _ of [1, 2]) await play(playbookOf(tasks), { dir, args: ['-e', 'ansible_password=very-secret'] })
  const log = readFileSync(join(dir, 'run.log'), 'utf8')
  expect(log.match(/tsplay starts/g)).toHaveLength(2)
  expect(log).toContain('Say it')
  expect(log).not.toContain('very-secret')
  expect(existsSync(join(dir, 'cache'))).toBe(false)
})

it.each([
  ['stdout_callback = json', {}, 'stdout_callback'],
  ['fact_caching = redis', {}, 'fact_caching'],
  ['retry_files_enabled = True', {}, 'retry_files_enabled'],
  ['retry_files_enabled = False', { ANSIBLE_STDOUT_CALLBACK: 'json' }, 'ignores ANSIBLE_STDOUT_CALLBACK'],
])('warns about %s with %j', (line, env, text) => {
  const { warnings } = readAnsibleSettings(env, temporaryFolder({ 'ansible.cfg': `[defaults]\n${line}\n` }))
  expect(warnings.map(({ message }) => message)).toEqual([expect.stringContaining(text)])
})

it('combines the vault passwords of ansible.cfg and of the command line', async () => {
  const cfg = '[defaults]\nvault_password_file = one\nvault_identity_list = gone@/nowhere/password\n'
  const dir = temporaryFolder({ 'ansible.cfg': cfg, one: 'first', two: 'second' })
  const { vault } = parseOptions(['--vault-password-file', join(dir, 'two')], readAnsibleSettings({}, dir))
  const warnings: string[] = []
  const { keys } = await readKeyring(
    vault!,
    () => Promise.reject(),
    (text) => warnings.push(text),
  )
  expect(keys.map(({ password }) => password.reveal())).toEqual(['second', 'first'])
  expect(warnings).toEqual([expect.stringContaining('/nowhere/password cannot be used')])
})
