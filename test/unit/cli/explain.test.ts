import { expect, it } from 'vitest'
import { explainCommand } from '../../../runner/cli/commands/explain.js'
import { temporaryFolder } from '../../support/playbook.js'
import { vaultText } from '../../support/vault.js'

it('prints a role variable once although the role is loaded several times', async () => {
  const cwd = temporaryFolder({
    'site.yml': '- { hosts: all, roles: [r], tasks: [import_role: { name: r, tasks_from: other }] }',
    'roles/r/vars/main.yml': 'x: 1',
    'roles/r/tasks/main.yml': '- ping:',
    'roles/r/tasks/other.yml': '- ping:',
  })
  const output: string[] = []
  const stdout = { write: (text: string) => output.push(text) }
  await explainCommand(['-i', 'h,', 'h', 'x', 'site.yml'], { stdout, stderr: stdout, cwd })
  expect(output.join('')).toMatch(/^x = 1\n {2}set by .*\n$/)
})

it('hides a variable that a later play declares as secret, and finds the inventory in ansible.cfg', async () => {
  const cwd = temporaryFolder({
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': 'h word=open-sesame\n',
    'site.yml': '- { hosts: all, tasks: [] }\n- { hosts: all, roles: [r] }',
    'roles/r/meta/argument_specs.yml': 'argument_specs: { main: { options: { word: { no_log: true } } } }',
    'roles/r/tasks/main.yml': '- ping:',
  })
  const output: string[] = []
  const stdout = { write: (text: string) => output.push(text) }
  await explainCommand(['h', 'word', 'site.yml'], { stdout, stderr: stdout, cwd })
  expect(output.join('')).toMatch(/^word = \(secret\)\n {2}set by .*\n$/)
})

it.each(['in_file', 'reference'])('masks the vaulted value in %s', async (name) => {
  const inline = JSON.stringify(vaultText('open-sesame', 'typed'))
  const cwd = temporaryFolder({
    password: 'typed',
    'hosts.yaml': `all: { hosts: { h: { word: !vault ${inline}, reference: 'is {{ word }}' } } }`,
    'group_vars/all.yaml': vaultText('in_file: is open-barley', 'typed'),
  })
  const output: string[] = []
  const stdout = { write: (text: string) => output.push(text) }
  const argv = ['-i', `${cwd}/hosts.yaml`, '--vault-password-file', `${cwd}/password`, 'h', name]
  await explainCommand(argv, { stdout, stderr: stdout, cwd })
  expect(output.join('')).toMatch(/^\w+ = "(is )?\*\*\*"\n {2}set by .*\n$/)
})
