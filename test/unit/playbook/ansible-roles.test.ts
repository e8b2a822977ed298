import { expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

it('does not warn about YAML numbers in galaxy_info', async () => {
  const files = {
    'roles/r/meta/main.yml':
      'galaxy_info:\n  author: someone\n  min_ansible_version: 2.10\ndependencies: []\n',
    'roles/r/tasks/main.yml': '- debug: { msg: "{{ 1 + 1 }}" }\n',
  }
  const playbook = '- hosts: web\n  gather_facts: false\n  roles: [r]\n'
  expect(await play(playbook, { files })).toMatchObject({ stderr: '', messages: ['h1: 2'] })
  files['roles/r/meta/main.yml'] += '  - { role: s, vars: { version: 1.10 } }\n'
  files['roles/r/meta/main.yml'] = files['roles/r/meta/main.yml'].replace('[]\n', '\n')
  const others = { 'roles/s/tasks/main.yml': '- debug: { msg: "{{ version }}" }\n' }
  expect((await play(playbook, { files: { ...files, ...others } })).stderr).toContain(
    '1.10 is read as the number 1.1',
  )
})

it('distinguishes an unsupported module from a misspelt one', async () => {
  const task = (name: string) => `- hosts: web
  gather_facts: false
  tasks:
    - debug: { msg: "{{ 'reached' }}" }
    - ${name}: { name: x }
      when: false
`
  const unsupported = await play(task('zypper_repository_info'))
  expect(unsupported).toMatchObject({ exitCode: 0, messages: ['h1: reached'] })
  expect(unsupported.stderr).toContain('there is no module zypper_repository_info')
  const misspelt = await play(task('zypper_repositry'))
  expect(misspelt.exitCode).toBe(1)
  expect(misspelt.stderr).toContain("did you mean 'zypper_repository'?")
})

it('lets Jinja use a variable named facts, while JavaScript still sees the host facts', async () => {
  const files = {
    'roles/ansible/tasks/main.yml':
      '- command: echo a\n  register: facts\n- debug: { msg: "{{ facts.stdout }} {{ ansible_facts.system }} {{ \'stdout\' in facts }}" }\n',
    'roles/own/tasks/main.yaml':
      '- debug: { msg: "<%= vars.facts.stdout === undefined && facts.kernel !== undefined %>" }\n',
  }
  const ran = await play('- hosts: web\n  roles: [ansible, own]\n', { files })
  expect(ran.stderr).toBe('')
  expect(ran.messages).toEqual(['h1: a Linux True', 'h1: true'])
})

it('writes the hint for a group in delegate_to in Jinja', async () => {
  const ran = await play('- { hosts: web, tasks: [{ ping: {}, delegate_to: web }] }', {
    args: ['--syntax-check'],
  })
  expect(ran.stderr).toContain(`for its first host: "{{ groups['web'][0] }}"`)
})

it('runs an async task in the foreground if its module cannot run in the background', async () => {
  const task = (poll: number) =>
    `- hosts: web\n  gather_facts: false\n  tasks:\n    - file: { path: "{{ playbook_dir }}/x", state: touch }\n      async: 60\n      poll: ${poll}\n`
  expect((await play(task(5))).trace).toEqual([expect.stringMatching(/h1: changed$/)])
  expect((await play(task(0))).stderr).toContain("'file' cannot be 'async'")
})

it('treats the tasks of a handler block as handlers, as Ansible does', async () => {
  const files = {
    'roles/r/tasks/main.yml': "- command: 'true'\n  notify: Restart it\n",
    'roles/r/handlers/main.yml': `- name: Restart it or tell why not
  when: "'web' in group_names"
  block:
    - { name: Restart it, debug: { msg: "{{ 'restarted' }}" } }
    - { name: Do more, debug: { msg: more } }
  rescue:
    - debug: { msg: rescued }
`,
  }
  const ran = await play('- hosts: web\n  gather_facts: false\n  roles: [r]\n', { files })
  expect(ran).toMatchObject({ stderr: '', messages: ['h1: restarted'] })
})
