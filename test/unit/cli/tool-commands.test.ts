import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { optionTable } from '../../../runner/app/options/option-table.js'
import { commandOptions } from '../../../runner/cli/command-options.js'
import { type CommandName, commandTable } from '../../../runner/cli/command-table.js'
import { candidates, completionCommand } from '../../../runner/cli/commands/completion.js'
import { configCommand } from '../../../runner/cli/commands/config.js'
import { initCommand } from '../../../runner/cli/commands/init.js'
import { manPage } from '../../../runner/cli/commands/man.js'
import { readInventories } from '../../../runner/cli/commands/options.js'
import { commandHelp, optionsPage } from '../../../runner/cli/help.js'
import { targetOf } from '../../../runner/inventory/target.js'
import { loadPlan } from '../../../runner/playbook/load.js'
import { staticScopes } from '../../../runner/playbook/read/static-scope.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { temporaryFolder } from '../../support/playbook.js'

function commandContext(cwd: string) {
  const parts: string[] = []
  const stream = { write: (text: string) => void parts.push(text) }
  return { stdout: stream, stderr: stream, cwd, text: () => parts.join('') }
}

describe('tsplay init', () => {
  const noTerminal = () => Promise.reject(new Error('there is no terminal'))

  it('prompts for api_vip if there are several servers', async () => {
    const cwd = temporaryFolder()
    const answers = ['10.0.0.[11:13]', '', '', '10.0.0.10']
    await initCommand([], { ...commandContext(cwd), ask: async () => answers.shift()! })
    expect(readFileSync(join(cwd, 'inventory.yaml'), 'utf8')).toMatch(/^ {4}api_vip: 10.0.0.10$/m)
    const conflictingArgs = ['--server', '10.0.0.1', '--api-vip', '10.0.0.1', 'x.yaml']
    await expect(initCommand(conflictingArgs, { ...commandContext(cwd), ask: noTerminal })).rejects.toThrow(
      'not a free IPv4 address',
    )
  })

  it('writes an inventory that the shipped playbooks accept', async () => {
    const cwd = temporaryFolder()
    const hosts = ['--server', '10.0.0.[11:13]', '--agent', 'agent-1,agent-2', '--user', 'debian']
    expect(await initCommand(hosts, { ...commandContext(cwd), ask: noTerminal })).toBe(0)
    const { plan, warnings } = loadPlan({
      inventories: [join(cwd, 'inventory.yaml')],
      playbooks: ['preflight.yaml', 'cluster.yaml'],
      extraVars: new Map(),
      files: diskFiles(),
      cwd,
    })
    expect([...plan.inventory.hosts.keys()]).toEqual([
      '10.0.0.11',
      '10.0.0.12',
      '10.0.0.13',
      'agent-1',
      'agent-2',
    ])
    expect(warnings).toEqual([])
  })

  it.each([
    [[], /tsplay plan +#.*\n +tsplay apply +#/],
    [['my prod.yaml'], /tsplay apply -i 'my prod.yaml' +#/],
  ])('with the file %j, advises the command that asks', async (file, advice) => {
    const context = commandContext(temporaryFolder())
    await initCommand(['--server', 'a', ...file], { ...context, ask: noTerminal })
    expect(context.text()).toMatch(advice)
  })

  it('saves the user and the port of each host, and the key', async () => {
    const cwd = temporaryFolder({ id: '' })
    const line = '--server ann@vm:2201 --agent vm:2202,bob@[fd00::1]:22,10.0.0.[1:2]:23 --private-key id'
    await initCommand(line.split(' '), { ...commandContext(cwd), ask: noTerminal })
    const inventory = readInventories([join(cwd, 'inventory.yaml')], commandContext(cwd))
    const targets = [...inventory.hosts.keys()].map((host) =>
      targetOf(host, staticScopes(inventory, [])(host)),
    )
    expect(targets.map(({ user, address, port }) => `${user} ${address} ${port}`)).toEqual([
      'ann vm 2201',
      'ann vm 2202',
      'bob fd00::1 22',
      'ann 10.0.0.1 23',
      'ann 10.0.0.2 23',
    ])
    expect(targets[0]!.identityFiles).toEqual([join(cwd, 'id')])
  })

  it('gives each cluster its own name', async () => {
    const cwd = temporaryFolder({ 'a/Shop 1/.keep': '', 'b/Shop 1/.keep': '' })
    const names = []
    for (const file of ['prod.yaml', 'a/Shop 1/inventory.yaml', 'b/Shop 1/inventory.yaml']) {
      await initCommand(['--server', '10.0.0.1', file], { ...commandContext(cwd), ask: noTerminal })
      names.push(/^ {4}cluster_context: (.*)$/m.exec(readFileSync(join(cwd, file), 'utf8'))?.[1])
    }
    expect(names.join(' ')).toMatch(/^prod-[a-z]{4} shop-1-[a-z]{4} shop-1-[a-z]{4}$/)
    expect(names[1]).not.toBe(names[2])
  })

  it('writes an inventory for kubeadm', async () => {
    const cwd = temporaryFolder()
    const options = ['--server', '10.0.0.11', '--distribution', 'kubeadm']
    await expect(initCommand(options, { ...commandContext(cwd), ask: noTerminal })).rejects.toThrow(
      '--kubeadm-version',
    )
    await initCommand(options, { ...commandContext(cwd), ask: async () => '1.34.3' })
    const text = readFileSync(join(cwd, 'inventory.yaml'), 'utf8')
    expect(text).toContain('    distribution: kubeadm\n    kubeadm_version: "v1.34.3"\n')
    expect(text).not.toContain('k3s')
  })

  it.each([
    [['--from', 'a', '--server', 'b'], '--server cannot be used with --from'],
    [['--server', 'a', '--private-key', 'id'], 'the key file id does not exist'],
    [['--server', 'a', '-K'], '--ask-become-pass needs --from'],
    [['--server', 'a:70000'], 'must be from 1 to 65535'],
    [['--from', 'a b'], "'a b' is not a host name"],
    [['--server', 'a', '--k3s-version', 'v1', '--kubeadm-version', 'v1.34.3'], 'from --kubeadm-version'],
    [['--server', 'a', '--distribution', 'rke2'], 'must be k3s or kubeadm'],
  ])('rejects %j', async (options, message) => {
    const run = () => expect.unreachable()
    await expect(
      initCommand(options, { ...commandContext(temporaryFolder()), ask: noTerminal, run }),
    ).rejects.toThrow(message)
  })

  it('prompts if no server is given, and never overwrites a file', async () => {
    const cwd = temporaryFolder()
    const answers = ['10.0.0.1', '', '']
    const ask = () => Promise.resolve(answers.shift()!)
    expect(await initCommand([], { ...commandContext(cwd), ask })).toBe(0)
    const text = readFileSync(join(cwd, 'inventory.yaml'), 'utf8')
    expect(text).toContain('"10.0.0.1":')
    expect(text).not.toContain('become')
    await expect(initCommand(['--server', 'a'], { ...commandContext(cwd), ask })).rejects.toThrow('exists')
    await expect(initCommand(['x.yaml'], { ...commandContext(cwd), ask: noTerminal })).rejects.toThrow(
      'no servers given',
    )
    await expect(
      initCommand(['--server', 'a: b', 'x.yaml'], { ...commandContext(cwd), ask }),
    ).rejects.toThrow("'a:'")
  })
})

it('tsplay config prints each setting with its origin, but no variables', () => {
  const cwd = temporaryFolder({
    'ansible.cfg': '[defaults]\nforks = 7\nremote_user = admin\nhost_key_checking = False\n',
  })
  const out = commandContext(cwd)
  const env = { ANSIBLE_REMOTE_USER: 'eve', TSPLAY_JOURNAL: 'none' }
  expect(configCommand(['-b', '-e', 'token=sesame'], env, out)).toBe(0)
  expect(out.text()).toMatch(/^forks +7 +.*ansible.cfg:2:1$/m)
  expect(out.text()).toMatch(/^host-key-checking +off +.*ansible.cfg:4:1$/m)
  expect(out.text()).toMatch(/^user +eve +ANSIBLE_REMOTE_USER$/m)
  expect(out.text()).toMatch(/^become +true +command line$/m)
  expect(out.text()).toMatch(/^become-method +sudo +default$/m)
  expect(out.text()).not.toContain('sesame')
})

describe('tsplay completion', () => {
  const cwd = () =>
    temporaryFolder({
      'hosts.yaml': 'web: { hosts: { web-1: , web-2: } }\n',
      'inventory.yaml': 'db: { hosts: { db-1: } }\n',
      'site.yaml': '- { hosts: web, tasks: [{ ping: , tags: [fast, slow] }] }\n',
    })
  it.each([
    [['comp'], ['compat', 'completion']],
    [['site'], ['site.yaml']],
    [['stat'], ['status']],
    [['status.'], ['status.yaml']],
    [['status', ''], []],
    [['scale', '-e', 'rep'], ['replicas=']],
    [['plan', '-e', 'discard_d'], ['discard_data=']],
    [['plan', '--mar'], ['--markdown']],
    [['-i', 'hosts.yaml', 'upgrade', '--y'], ['--yes']],
    [['status', '--y'], []],
    [['reboot', '--limit', 'db-'], ['db-1']],
    [['--become-m'], ['--become-method']],
    [
      ['-i', 'hosts.yaml', '--limit', 'web-'],
      ['web-1', 'web-2'],
    ],
    [
      ['-i', 'hosts.yaml', '-l', 'web-1,web-'],
      ['web-1,web-1', 'web-1,web-2'],
    ],
    [['-i', 'hosts.yaml', 'site.yaml', '--tags', 's'], ['slow']],
    [['-i', 'hosts.yaml', '--output', '=', 'pl'], ['plain']],
    [['adhoc', 'web', '-m', 'pin'], ['ping']],
    [
      ['adhoc', '-i', 'hosts.yaml', 'we'],
      ['web', 'web-1', 'web-2'],
    ],
    [['schema', 'pl'], ['playbook']],
    [['doc', 'scal'], ['scale.yaml']],
    [
      ['scale.yaml', '-e', 'p'],
      ['pool=', 'prune='],
    ],
    [['-i', 'ho'], []],
    [['-i', 'nowhere.yaml', '-l', 'a'], []],
  ])('completes %j', (words, found) => {
    const folder = cwd()
    const names = words.map((word) => (/^(hosts|nowhere).yaml$/.test(word) ? join(folder, word) : word))
    expect(candidates(names, commandContext(folder)).map(([word]) => word)).toEqual(found)
  })

  it('does not execute project code', () => {
    const folder = temporaryFolder({
      'library/own.ts': "throw new Error('it ran')\n",
      'roles/r/tasks/main.yml': '- { ping: , tags: of-role }\n',
      'site.yml': `- hosts: all\n  roles: [r]\n  tasks: [{ import_tasks: "{{ lookup('pipe', 'touch ran') }}" }]\n`,
    })
    writeFileSync(join(folder, 'hosts'), `#!/bin/sh\ntouch ${folder}/ran\n`, { mode: 0o755 })
    const completionsFor = (...given: string[]) =>
      candidates(given, commandContext(folder)).map(([word]) => word)
    expect(completionsFor('doc', 'ow')).toEqual(['own'])
    expect(completionsFor('site.yml', '--tags', 'o')).toEqual(['of-role'])
    expect(completionsFor('-i', join(folder, 'hosts'), '-l', '')).toEqual(['@failed'])
    expect(existsSync(join(folder, 'ran'))).toBe(false)
  })

  it.for(['bash', 'zsh', 'fish'])('prints a syntactically valid %s script', (shell, { skip }) => {
    const out = commandContext('/')
    expect(completionCommand([shell], out)).toBe(0)
    const file = join(temporaryFolder({ script: out.text() }), 'script')
    const { error, status, stderr } = spawnSync(shell, ['-n', file], { encoding: 'utf8' })
    skip(error !== undefined, `no ${shell}: run scripts/setup.sh`)
    expect([status, stderr]).toEqual([0, ''])
  })

  it('completes in bash', () => {
    const out = commandContext('/')
    completionCommand(['bash'], out)
    const script = `tsplay() { printf 'web-1\\thost\\nweb-2\\thost\\n'; }\n${out.text()}
COMP_WORDS=(tsplay -l we) COMP_CWORD=2; _tsplay; printf '%s ' "\${COMPREPLY[@]}"`
    expect(spawnSync('bash', ['-c', script], { encoding: 'utf8' }).stdout).toBe('web-1 web-2 ')
  })
})

it('the man page and the help list every command and option', () => {
  const [page, help] = [manPage(), optionsPage()]
  for (const name of Object.keys(optionTable)) expect(page).toContain(`--${name}`.replaceAll('-', '\\-'))
  for (const name of Object.keys(commandTable)) {
    expect(page).toContain(`tsplay ${name}`)
    expect(help).toMatch(new RegExp(`^  ${name} `, 'm'))
  }
  expect(page).not.toMatch(/^'/m)
})

it.each(Object.entries(commandOptions))('the help of %s lists all its options', (command, options) => {
  for (const name of Object.keys(options))
    expect(commandHelp(command as CommandName)).toMatch(new RegExp(`^ +(-\\w, )?--${name} `, 'm'))
})

it.each([
  ['inventory', '--gr', '--graph'],
  ['init', '--se', '--server'],
])('completes the options of %s', (command, start, option) => {
  const found = candidates([command, start], commandContext(temporaryFolder()))
  expect(found.map(([word]) => word)).toEqual([option])
})
